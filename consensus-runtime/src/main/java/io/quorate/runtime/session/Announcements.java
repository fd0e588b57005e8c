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

/**
 * What the peers have said about themselves since this replica started. It follows each clock
 * reading, where an older build ignores it and sends none. Thread-safe.
 */
final class Announcements {

    /**
     * @param version that of its state machine; 0 if it declares none
     * @param keyBytes the heap that it can spare for idempotency keys
     * @param knowsOrder whether its build understands ordered calls
     * @param membershipVersion that of the members that it knows
     * @param clientAddress that of its client port, or an empty text; absent if its build does not
     *     know remote callers
     * @param decodes whether it answers {@link CodecCalls}
     * @param upgrades see {@link io.quorate.api.TransactionalStore.Upgrades#id}
     */
    private record Heard(
            int version,
            long keyBytes,
            boolean knowsOrder,
            long membershipVersion,
            Optional<String> clientAddress,
            boolean decodes,
            long upgrades,
            long atNanos) {}

    private final NodeId self;
    private final int ownVersion;
    private final LongSupplier ownKeyBytes;
    private final LongSupplier nanoTime;
    private final Map<NodeId, Heard> heard = new ConcurrentHashMap<>();
    private volatile long peersKeyBytes = Long.MAX_VALUE;
    private volatile List<Member> members = List.of();
    private volatile long membershipVersion;
    private volatile boolean hasHeardAll;
    private volatile boolean hasOtherDecoder;
    private volatile boolean servesDecoding;
    private volatile long ownUpgrades;

    private volatile boolean mayOrder;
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
        out.writeBoolean(mayOrder);
        out.writeLong(membershipVersion);
        out.writeBoolean(haveCallersBegun);
        byte[] address = ownClientAddress.get().getBytes(StandardCharsets.UTF_8);
        out.writeShort(address.length);
        out.write(address);
        out.writeBoolean(servesDecoding);
        if (ownUpgrades != 0) {
            out.writeLong(ownUpgrades);
        }
    }

    synchronized void read(NodeId peer, ByteBuffer in) {
        long now = nanoTime.getAsLong();
        boolean hasVersion = in.remaining() >= Integer.BYTES + Long.BYTES;
        int version = hasVersion ? in.getInt() : 0;
        long keyBytes = hasVersion ? in.getLong() : Long.MAX_VALUE;
        boolean knowsOrder = in.remaining() >= 1 + Long.BYTES;
        if (knowsOrder && in.get() != 0) {
            onOrderBegun();
        }
        long itsMembers = knowsOrder ? in.getLong() : 0;
        Optional<String> address = readCallers(in);
        boolean decodes = address.isPresent() && in.hasRemaining() && in.get() != 0;
        long upgrades = address.isPresent() && in.remaining() >= Long.BYTES ? in.getLong() : 0;
        heard.put(
                peer,
                new Heard(
                        version,
                        keyBytes,
                        knowsOrder,
                        itsMembers,
                        address,
                        decodes,
                        upgrades,
                        now));
        update();
    }

    private Optional<String> readCallers(ByteBuffer in) {
        if (in.remaining() < 1 + Short.BYTES) {
            return Optional.empty();
        }
        if (in.get() != 0) {
            onCallersBegun();
        }
        byte[] address = new byte[Math.min(Short.toUnsignedInt(in.getShort()), in.remaining())];
        in.get(address);
        return Optional.of(new String(address, StandardCharsets.UTF_8));
    }

    /** Records that the group has applied the opening of a remote caller's session. */
    void onCallersBegun() {
        haveCallersBegun = true;
        onOrderBegun();
    }

    boolean haveCallersBegun() {
        return haveCallersBegun;
    }

    /** Whether a node's build knows remote callers; empty if it was not heard within this time. */
    Optional<Boolean> knowsCallers(NodeId node, long withinNanos) {
        return node.equals(self)
                ? Optional.of(true)
                : heardWithin(node, withinNanos).map(last -> last.clientAddress.isPresent());
    }

    void setClientAddress(Supplier<String> address) {
        ownClientAddress = address;
    }

    /** The address of a node's client port; an empty text if none is known. */
    String clientAddressOf(NodeId node) {
        return node.equals(self)
                ? ownClientAddress.get()
                : heardWithin(node, Long.MAX_VALUE).flatMap(Heard::clientAddress).orElse("");
    }

    private Optional<Heard> heardWithin(NodeId peer, long nanos) {
        return Optional.ofNullable(heard.get(peer))
                .filter(last -> nanoTime.getAsLong() - last.atNanos <= nanos);
    }

    /** Names the members that {@link #hasHeardAll} is about. */
    synchronized void expect(Membership present) {
        if (present.version() != membershipVersion || !present.members().equals(members)) {
            members = present.members();
            membershipVersion = present.version();
            update();
        }
    }

    /** Forgets former members. */
    synchronized void retain(Membership present) {
        heard.keySet().removeIf(peer -> !present.contains(peer));
        update();
    }

    private synchronized void update() {
        peersKeyBytes =
                heard.values().stream().map(Heard::keyBytes).reduce(Long.MAX_VALUE, Math::min);
        hasHeardAll =
                !members.isEmpty()
                        && members.stream()
                                .map(Member::id)
                                .allMatch(id -> id.equals(self) || heard.containsKey(id));
        hasOtherDecoder =
                members.stream()
                        .map(member -> heard.get(member.id()))
                        .anyMatch(
                                peer -> peer != null && peer.decodes && peer.version != ownVersion);
        // A replica that lags may not know of a member with an older build.
        if (hasHeardAll
                && heard.values().stream()
                        .allMatch(peer ->
                                peer.knowsOrder && peer.membershipVersion <= membershipVersion)) {
            mayOrder = true;
        }
    }

    /**
     * Records that another replica, or an earlier boot, has found that all members know the order.
     */
    void onOrderBegun() {
        mayOrder = true;
    }

    /**
     * Whether calls may be {@linkplain SessionCommand.Call#isOrdered ordered}. Once true, it stays
     * so.
     */
    boolean mayOrder() {
        return mayOrder;
    }

    /**
     * When a peer was last heard; empty if it must be asked regularly, since the group has
     * versions, or still awaits the order.
     */
    OptionalLong settledSince(NodeId peer) {
        Heard last = heard.get(peer);
        return last != null && mayOrder && ownVersion == 0 && last.version == 0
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
