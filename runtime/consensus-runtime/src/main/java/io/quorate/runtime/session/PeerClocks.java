package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.runtime.forward.ForwardLink;
import io.quorate.runtime.forward.Run;
import io.quorate.runtime.host.GroupHost;
import io.quorate.runtime.support.Fields;
import io.quorate.support.session.ClockReadings;
import io.quorate.support.session.GroupTime;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges wall-clock readings with the members while commands are submitted, and estimates the {@linkplain GroupTime
 * group's time} from them. Each message also says whether its sender's state machine can keep sessions. Thread-safe.
 */
final class PeerClocks {

    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The interval between clock requests to a member that has never answered one. */
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How long a leader without connections must lead before it stamps commands by itself. */
    private static final long ALONE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** The time, two flags and the announcement. */
    private static final int READING_BYTES_MIN = Long.BYTES + 2 + Announcements.BYTES_MIN;

    /** How often the readings are checked for their age, once all members have answered. */
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long an announcement serves while the node supplies the clocks. */
    private static final long ANNOUNCEMENT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private record Polled(long version, long atNanos) {}

    private volatile @Nullable Polled polled;
    private final BooleanSupplier hasKeys;
    private final EngineContext context;
    private final ForwardLink link;
    private final ClockReadings readings;
    private final GroupTime time;
    private final Announcements announcements;

    /**
     * For this node and each peer that has answered: whether its state machine would lose the sessions in a restart.
     */
    private final Map<NodeId, Boolean> lacksRows = new ConcurrentHashMap<>();

    private final BooleanSupplier hasAppliedBlank;

    private volatile boolean hasPeerSeenBlank;

    private final Map<NodeId, Long> askedNanos = new ConcurrentHashMap<>();

    private volatile OptionalLong aloneSinceNanos = OptionalLong.empty();

    /** Null except in a test. */
    private @Nullable ManualClock manual;

    /**
     * @param applied returns the group's time in the applied state
     * @param hasKeys whether the group has idempotency keys, whose limit needs fresh announcements
     */
    PeerClocks(
            EngineContext context,
            ForwardLink link,
            ClockReadings readings,
            Announcements announcements,
            LongSupplier applied,
            boolean ownStateLacksRows,
            BooleanSupplier hasAppliedBlank,
            BooleanSupplier hasKeys) {
        this.hasKeys = hasKeys;
        this.hasAppliedBlank = hasAppliedBlank;
        lacksRows.put(context.self(), ownStateLacksRows);
        this.context = context;
        this.link = link;
        this.readings = readings;
        this.announcements = announcements;
        this.time = new GroupTime(readings, applied);
    }

    /** Takes the group's time from this clock, in place of the estimate. Call it before the replica starts. */
    void follow(ManualClock clock) {
        manual = clock;
    }

    /** Whether a {@link ManualClock} has moved since it gave this timestamp. */
    boolean hasSteppedSince(long timestamp) {
        return manual != null && manual.getAsLong() != timestamp;
    }

    /** The timeout for a new session. */
    long sessionTimeoutMillis(long wantedMillis) {
        return manual == null ? wantedMillis : ManualClock.SESSION_TIMEOUT_MILLIS;
    }

    /**
     * Requests a wall-clock reading from each member whose reading is missing or old, and forgets those of former
     * members.
     */
    void poll(Membership members, long nowNanos) {
        Polled last = polled;
        if (last == null
                || last.version != members.version()
                || nowNanos - last.atNanos >= POLL_NANOS
                || !announcements.hasHeardAll()) {
            polled = new Polled(members.version(), nowNanos);
            poll(members, nowNanos, REFRESH_NANOS);
        }
    }

    /** Requests a reading, and so an announcement, from each member that was not just asked. */
    void ask(Membership members, long nowNanos) {
        poll(members, nowNanos, RETRY_NANOS);
    }

    private void poll(Membership members, long nowNanos, long refreshNanos) {
        if (askedNanos.keySet().removeIf(peer -> !members.contains(peer))) {
            readings.retain(members.members().stream().map(Member::id).toList());
            announcements.retain(members);
        }
        announcements.expect(members);
        for (Member member : members.members()) {
            NodeId peer = member.id();
            Long asked = askedNanos.get(peer);
            long interval = hasAnswered(peer) ? refreshNanos : RETRY_NANOS;
            if (!peer.equals(context.self()) && (asked == null || nowNanos - asked >= interval)) {
                askedNanos.put(peer, nowNanos);
                if (interval != REFRESH_NANOS || !takeNodeReading(peer, nowNanos)) {
                    send(peer, ForwardLink.Kind.CLOCK_REQUEST);
                }
            }
        }
    }

    /**
     * Takes a peer's clock from this replica's node, if it has many groups, and the peer's last announcement still
     * serves.
     */
    private boolean takeNodeReading(NodeId peer, long nowNanos) {
        OptionalLong heardNanos = announcements.settledSince(peer);
        if (heardNanos.isEmpty() || nowNanos - heardNanos.getAsLong() >= ANNOUNCEMENT_NANOS || hasKeys.getAsBoolean()) {
            return false;
        }
        OptionalLong millis = GroupHost.of(context)
                .map(host -> host.clockOf(peer, heardNanos.getAsLong()))
                .orElse(OptionalLong.empty());
        millis.ifPresent(reading -> readings.record(peer, reading));
        return millis.isPresent();
    }

    private void send(NodeId peer, ForwardLink.Kind kind) {
        Bytes reading = Fields.write(out -> {
            out.writeLong(readings.ownMillis());
            out.writeBoolean(lacksRows(context.self()));
            out.writeBoolean(wasBlankDecided());
            announcements.writeOwn(out);
        });
        link.send(peer, kind, Run.of(0, 0, reading));
    }

    void onReading(NodeId peer, Bytes reading, boolean isRequest) {
        if (reading.size() < READING_BYTES_MIN) {
            return;
        }
        ByteBuffer in = reading.asByteBuffer();
        readings.record(peer, in.getLong());
        lacksRows.put(peer, in.get() != 0);
        if (in.get() != 0) {
            hasPeerSeenBlank = true;
        }
        announcements.read(peer, in);
        if (isRequest) {
            send(peer, ForwardLink.Kind.CLOCK);
        }
    }

    /**
     * The timestamp for a new command. This node's clock is trusted only once it was compared with a peer's, since a
     * clock that is ahead would expire all sessions and keys. Until then the result is empty, unless this node is the
     * only member, or {@linkplain #leadsAlone leads alone}.
     */
    OptionalLong timestamp(EngineStatus status, long nowNanos) {
        if (manual != null) {
            return OptionalLong.of(manual.getAsLong());
        }
        if (readings.knowsOthers() || isOnlyMember(status.membership())) {
            return OptionalLong.of(time.getAsLong());
        }
        return leadsAlone(status, nowNanos) ? OptionalLong.of(time.continued()) : OptionalLong.empty();
    }

    /** A node that was removed, or has yet to join, may know of a single member too. */
    private boolean isOnlyMember(Membership members) {
        return members.members().size() == 1 && members.contains(context.self());
    }

    /** The {@link #timestamp}, with the {@linkplain #possibleJumpMillis jump} that may follow. */
    Optional<ContextCommand.Stamp> stamp(EngineStatus status, long nowNanos) {
        OptionalLong timestamp = timestamp(status, nowNanos);
        if (timestamp.isEmpty()) {
            return Optional.empty();
        }
        long millis = timestamp.getAsLong();
        return Optional.of(new ContextCommand.Stamp(millis, millis + possibleJumpMillis(status.membership(), millis)));
    }

    /** The group's time as far as this node can tell alone. Not for commands. */
    long guess() {
        return Math.max(readings.ownMillis(), time.continued());
    }

    long majorityMillis() {
        return readings.majorityMillis();
    }

    Announcements announcements() {
        return announcements;
    }

    /**
     * Whether this node leads without any peer, and needs none. With other voters that shows only after a while: a
     * leader that is merely cut off steps down, or its peers return.
     */
    private boolean leadsAlone(EngineStatus status, long nowNanos) {
        if (!status.leading() || !connected().isEmpty()) {
            aloneSinceNanos = OptionalLong.empty();
            return false;
        }
        long since = aloneSinceNanos.orElse(nowNanos);
        aloneSinceNanos = OptionalLong.of(since);
        return status.membership().voters().size() == 1 || nowNanos - since >= ALONE_NANOS;
    }

    /**
     * How far the group's time may still jump ahead of {@code timestamp}, as more clocks become known or a wrong one is
     * set right. Timestamps follow the earlier of two clocks that disagree, but the later one may be right.
     */
    long possibleJumpMillis(Membership members, long timestamp) {
        return manual != null || isOnlyMember(members) ? 0 : Math.max(0, readings.upperMedianMillis() - timestamp);
    }

    /**
     * Whether the group has decided a {@link SessionCommand.Blank}. A replica that skipped that command by installing a
     * snapshot learns of it from its peers' clock messages. A replica of 0.6.0 holds no election without every member
     * until it hears so.
     */
    private boolean wasBlankDecided() {
        return hasPeerSeenBlank || hasAppliedBlank.getAsBoolean();
    }

    /** Whether a node is this one, or has reported its clock. */
    boolean hasAnswered(NodeId node) {
        return lacksRows.containsKey(node);
    }

    /** Whether a member has yet to say if it {@link #lacksRows}. A node with many groups does not wait for that. */
    boolean mayLackRows(NodeId node) {
        return !hasAnswered(node) && context.host().isEmpty();
    }

    /**
     * Whether a node has reported that its state machine survives restarts but cannot store sessions, and so would lose
     * them in a restart.
     */
    boolean lacksRows(NodeId node) {
        return lacksRows.getOrDefault(node, false);
    }

    /** The peers that the transport is connected to. */
    List<NodeId> connected() {
        return context.transport().links().stream()
                .filter(PeerLink::connected)
                .map(PeerLink::peer)
                .toList();
    }
}
