package io.quorate.runtime.session;

import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** What the peers have said about themselves since this replica started. It follows each clock reading. Thread-safe. */
final class Announcements {

    /** The size of the shortest one, which is that of a 0.6.0 without a client port. */
    static final int BYTES_MIN = Integer.BYTES + Long.BYTES + 1 + Long.BYTES + 1 + Short.BYTES;

    /**
     * @param version that of its state machine; 0 if it declares none
     * @param keyBytes the heap that it can spare for idempotency keys
     * @param clientAddress that of its client port, or an empty text
     * @param decodes whether it answers {@link CodecCalls}
     * @param upgrades see {@link io.quorate.api.TransactionalStore.Upgrades#id}
     */
    private record Heard(
            int version, long keyBytes, String clientAddress, boolean decodes, long upgrades, long atNanos) {}

    private final NodeId self;
    private final int ownVersion;
    private final LongSupplier ownKeyBytes;
    private final LongSupplier nanoTime;
    private final Map<NodeId, Heard> heard = new ConcurrentHashMap<>();
    private volatile long peersKeyBytes = Long.MAX_VALUE;
    private volatile List<Member> members = List.of();
    private volatile boolean hasHeardAll;
    private volatile boolean hasOtherDecoder;
    private volatile boolean servesDecoding;
    private volatile long ownUpgrades;

    private volatile boolean haveCallersBegun;
    private volatile Supplier<String> ownClientAddress = () -> "";

    Announcements(NodeId self, int ownVersion, LongSupplier ownKeyBytes, LongSupplier nanoTime) {
        this.self = self;
        this.ownVersion = ownVersion;
        this.ownKeyBytes = ownKeyBytes;
        this.nanoTime = nanoTime;
    }

    void writeOwn(DataOutputStream out) throws IOException {
        out.writeInt(ownVersion);
        out.writeLong(ownKeyBytes.getAsLong());
        // A replica of 0.6.0 orders its calls once a peer says that all may. It then ignores the
        // version of the members that follows.
        out.writeBoolean(true);
        out.writeLong(0);
        out.writeBoolean(haveCallersBegun);
        byte[] address = ownClientAddress.get().getBytes(StandardCharsets.UTF_8);
        out.writeShort(address.length);
        out.write(address);
        out.writeBoolean(servesDecoding);
        if (ownUpgrades != 0) {
            out.writeLong(ownUpgrades);
        }
    }

    /** Reads an announcement of at least {@link #BYTES_MIN} bytes. */
    synchronized void read(NodeId peer, ByteBuffer in) {
        int version = in.getInt();
        long keyBytes = in.getLong();
        in.position(in.position() + 1 + Long.BYTES);
        if (in.get() != 0) {
            onCallersBegun();
        }
        byte[] text = new byte[Math.min(Short.toUnsignedInt(in.getShort()), in.remaining())];
        in.get(text);
        String address = new String(text, StandardCharsets.UTF_8);
        boolean decodes = in.hasRemaining() && in.get() != 0;
        long upgrades = in.remaining() >= Long.BYTES ? in.getLong() : 0;
        long now = nanoTime.getAsLong();
        heard.put(peer, new Heard(version, keyBytes, address, decodes, upgrades, now));
        update();
    }

    /** Records that the group has applied the opening of a remote caller's session. */
    void onCallersBegun() {
        haveCallersBegun = true;
    }

    boolean haveCallersBegun() {
        return haveCallersBegun;
    }

    /** Whether a node is this one, or was heard within this time. */
    boolean wasHeard(NodeId node, long withinNanos) {
        return node.equals(self) || heardWithin(node, withinNanos).isPresent();
    }

    void setClientAddress(Supplier<String> address) {
        ownClientAddress = address;
    }

    /** The address of a node's client port; an empty text if none is known. */
    String clientAddressOf(NodeId node) {
        return node.equals(self)
                ? ownClientAddress.get()
                : heardWithin(node, Long.MAX_VALUE).map(Heard::clientAddress).orElse("");
    }

    private Optional<Heard> heardWithin(NodeId peer, long nanos) {
        return Optional.ofNullable(heard.get(peer)).filter(last -> nanoTime.getAsLong() - last.atNanos <= nanos);
    }

    /** Names the members that {@link #hasHeardAll} is about. */
    synchronized void expect(Membership present) {
        if (!present.members().equals(members)) {
            members = present.members();
            update();
        }
    }

    /** Forgets former members. */
    synchronized void retain(Membership present) {
        heard.keySet().removeIf(peer -> !present.contains(peer));
        update();
    }

    private synchronized void update() {
        peersKeyBytes = heard.values().stream().map(Heard::keyBytes).reduce(Long.MAX_VALUE, Math::min);
        hasHeardAll = !members.isEmpty()
                && members.stream().map(Member::id).allMatch(id -> id.equals(self) || heard.containsKey(id));
        hasOtherDecoder = members.stream()
                .map(member -> heard.get(member.id()))
                .anyMatch(peer -> peer != null && peer.decodes && peer.version != ownVersion);
    }

    /** When a peer was last heard; empty if it must be asked regularly, since the group has versions. */
    OptionalLong settledSince(NodeId peer) {
        Heard last = heard.get(peer);
        return last != null && ownVersion == 0 && last.version == 0
                ? OptionalLong.of(last.atNanos)
                : OptionalLong.empty();
    }

    boolean hasHeardAll() {
        return hasHeardAll;
    }

    /** The heap that each known member can spare for idempotency keys. */
    long keyBytesMin() {
        return Math.min(peersKeyBytes, ownKeyBytes.getAsLong());
    }

    /** Announces from now on that this replica answers {@link CodecCalls}. */
    void onDecodingServed() {
        servesDecoding = true;
    }

    /** Whether a peer has announced that it answers {@link CodecCalls}. */
    boolean decodes(NodeId peer) {
        return heardWithin(peer, Long.MAX_VALUE).map(Heard::decodes).orElse(false);
    }

    /** Whether a member that {@link #decodes} has another version than this replica. */
    boolean hasOtherDecoder() {
        return hasOtherDecoder;
    }

    void setUpgrades(long id) {
        ownUpgrades = id;
    }

    /** Whether a node's store has the same upgrades; empty if it was not heard within this time. */
    Optional<Boolean> hasSameUpgrades(NodeId node, long withinNanos) {
        return node.equals(self)
                ? Optional.of(true)
                : heardWithin(node, withinNanos).map(last -> last.upgrades == ownUpgrades);
    }

    int ownVersion() {
        return ownVersion;
    }

    /** A node's version, if it is this node, or was heard within the given time. */
    OptionalInt versionOf(NodeId node, long withinNanos) {
        if (node.equals(self)) {
            return OptionalInt.of(ownVersion);
        }
        return heardWithin(node, withinNanos).stream().mapToInt(Heard::version).findAny();
    }
}
