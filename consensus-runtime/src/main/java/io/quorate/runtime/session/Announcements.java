package io.quorate.runtime.session;

import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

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
     */
    private record Heard(
            int version, long keyBytes, boolean knowsOrder, long membershipVersion, long atNanos) {}

    private final NodeId self;
    private final int ownVersion;
    private final LongSupplier ownKeyBytes;
    private final LongSupplier nanoTime;
    private final Map<NodeId, Heard> heard = new ConcurrentHashMap<>();
    private volatile long peersKeyBytes = Long.MAX_VALUE;
    private volatile List<Member> members = List.of();
    private volatile long membershipVersion;
    private volatile boolean hasHeardAll;

    private volatile boolean mayOrder;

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
        heard.put(
                peer, new Heard(version, keyBytes, knowsOrder, knowsOrder ? in.getLong() : 0, now));
        update();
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
        // A replica that lags may not know of a member with an older build.
        if (hasHeardAll
                && heard.values().stream()
                        .allMatch(
                                peer ->
                                        peer.knowsOrder
                                                && peer.membershipVersion <= membershipVersion)) {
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

    boolean hasHeardAll() {
        return hasHeardAll;
    }

    /** The heap that each known member can spare for idempotency keys. */
    long keyBytesMin() {
        return Math.min(peersKeyBytes, ownKeyBytes.getAsLong());
    }

    /** A node's version, if it is this node, or was heard within the given time. */
    OptionalInt versionOf(NodeId node, long withinNanos) {
        if (node.equals(self)) {
            return OptionalInt.of(ownVersion);
        }
        Heard last = heard.get(node);
        return last != null && nanoTime.getAsLong() - last.atNanos <= withinNanos
                ? OptionalInt.of(last.version)
                : OptionalInt.empty();
    }
}
