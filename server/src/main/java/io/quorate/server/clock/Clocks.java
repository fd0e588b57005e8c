package io.quorate.server.clock;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.thread.DaemonThreads;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exchanges the times of the nodes' clocks, and compares them. */
public final class Clocks implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Clocks.class);

    /** A clock that is wrong by more than this is reported. */
    static final long WRONG_MILLIS = 10_000;

    private static final int QUESTION = 0;
    private static final int ANSWER = 1;
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long ALONE_PAUSE_MILLIS = 400;
    private static final long PAUSE_MILLIS = 5_000;

    private final ClusterId cluster;
    private final NodeId self;
    private final ClockReadings readings;
    private final GroupTime time;
    private final ScheduledExecutorService thread;
    private volatile String complaint = "";
    private volatile Supplier<List<PeerLink>> links = List::of;
    private long pauseMillis = FIRST_PAUSE_MILLIS;

    /**
     * Knows only this node's clock until it is {@link #start started}.
     *
     * @param applied the group's time as far as this node has applied it; 0 if there is none yet
     */
    public Clocks(ClusterId cluster, NodeId self, LongSupplier applied) {
        this(cluster, self, applied, System::currentTimeMillis, System::nanoTime);
    }

    Clocks(
            ClusterId cluster,
            NodeId self,
            LongSupplier applied,
            LongSupplier wallMillis,
            LongSupplier nanoTime) {
        this.cluster = cluster;
        this.self = self;
        this.readings = new ClockReadings(wallMillis, nanoTime);
        this.time = new GroupTime(readings, applied);
        this.thread =
                Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("clocks-" + self));
    }

    /** The time to give to a command that this node proposes, in milliseconds since 1970. */
    public long proposedMillis() {
        return time.getAsLong();
    }

    /** The same for a state with deadlines: this node's clock counts only once it is compared. */
    public long comparedMillis() {
        return awaitsComparison() ? time.continued() : time.getAsLong();
    }

    /**
     * Whether this node has peers, but knows no clock of theirs yet. Its own may be wrong, and
     * would expire keys early.
     */
    public boolean awaitsComparison() {
        return !readings.knowsOthers() && links.get().stream().anyMatch(PeerLink::connected);
    }

    /** How far this node's clock is ahead of most; empty if too few are known. */
    public OptionalLong aheadMillis() {
        return readings.aheadMillis();
    }

    /** Adds to a status how far this node's clock is off, if it is wrong. */
    public StatusReply.Builder addTo(StatusReply.Builder status) {
        long ahead = aheadMillis().orElse(0);
        return status.setClockAheadMillis(ahead > WRONG_MILLIS ? ahead : 0)
                .setClockBehindMillis(-ahead > WRONG_MILLIS ? -ahead : 0);
    }

    /** The complaint about this node's clock; empty if it is right. */
    public Optional<String> complaint() {
        return Optional.of(complaint).filter(text -> !text.isEmpty());
    }

    /**
     * Begins to ask and to answer.
     *
     * @param group the group of these messages, which is no engine's. Nodes that do not know it
     *     drop them
     */
    public void start(Transport transport, int group, Supplier<List<Member>> members) {
        links = transport::links;
        transport.listen(
                group,
                EnvelopeListener.prompt(
                        (channel, envelope) -> {
                            if (envelope.payload().size() != Long.BYTES) {
                                return;
                            }
                            readings.told(
                                    envelope.from(), envelope.payload().asByteBuffer().getLong());
                            if (envelope.kind() == QUESTION) {
                                send(transport, group, envelope.from(), ANSWER);
                            }
                        }));
        thread.execute(() -> turn(transport, group, members));
    }

    private void turn(Transport transport, int group, Supplier<List<Member>> members) {
        boolean allKnown = true;
        try {
            for (Member member : members.get()) {
                if (!member.id().equals(self)) {
                    allKnown &= readings.isKnown(member.id());
                    send(transport, group, member.id(), QUESTION);
                }
            }
            time.look();
            compare();
        } catch (RuntimeException e) {
            LOG.warn("node {} cannot compare its clock", self, e);
        }
        pauseMillis =
                allKnown
                        ? PAUSE_MILLIS
                        : Math.min(
                                2 * pauseMillis,
                                readings.knowsOthers() ? PAUSE_MILLIS : ALONE_PAUSE_MILLIS);
        if (!thread.isShutdown()) {
            thread.schedule(
                    () -> turn(transport, group, members), pauseMillis, TimeUnit.MILLISECONDS);
        }
    }

    private void send(Transport transport, int group, NodeId to, int kind) {
        byte[] shown = new byte[Long.BYTES];
        ByteBuffer.wrap(shown).putLong(readings.ownMillis());
        transport.send(
                Channel.MESSAGES,
                new Envelope(cluster, group, 0, self, to, kind, Bytes.wrap(shown)));
    }

    /** Logs when this node's clock begins to be wrong, and when it is right again. */
    void compare() {
        long ahead = readings.aheadMillis().orElse(0);
        boolean isWrong = Math.abs(ahead) > WRONG_MILLIS;
        String before = complaint;
        complaint =
                isWrong
                        ? "the clock of node "
                                + self
                                + " is "
                                + Math.abs(ahead) / 1_000
                                + " s "
                                + (ahead > 0 ? "ahead of" : "behind")
                                + " those of most nodes: set it right; sessions do not follow it"
                        : "";
        if (isWrong && before.isEmpty()) {
            LOG.warn("{}", complaint);
        } else if (!isWrong && !before.isEmpty()) {
            LOG.info("the clock of node {} is right again", self);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
