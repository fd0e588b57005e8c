package io.quorate.runtime.group;

import io.quorate.api.Bytes;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.host.HostedReplica.Asleep;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.poll.Alarm;
import io.quorate.runtime.session.ReplicaSessions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out that this replica was removed from its group, and has its sessions refuse requests until it is added again.
 *
 * <p>Its own log cannot tell: a leader may send nothing more to a member that it removes, and a replica that catches up
 * passes through memberships from before it was added. So a replica that hears no leader, or lacks itself among the
 * members, asks its peers. Only a membership that a linearizable read has confirmed counts.
 *
 * <p>Used on the group's loop lane, except where a method says otherwise.
 */
public final class RemovalWatch {

    private static final Logger LOG = LoggerFactory.getLogger(RemovalWatch.class);

    private static final String TOPIC = "confirmed-members";
    private static final Duration PERIOD = Duration.ofMillis(500);

    /** For a group among many that is not in doubt. Thousands may be awake. */
    private static final Duration HOSTED_PERIOD = Duration.ofSeconds(2);

    private static final Duration SLEEPING_PERIOD = Duration.ofSeconds(5);
    private static final int SLEEPING_DOUBLINGS_MAX = 4;
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
    private static final long SILENCE_MILLIS_MAX = 1_000;

    private final Group group;
    private final NodeId self;
    private final ConsensusEngine engine;
    private final PeerCalls calls;
    private final ReplicaSessions sessions;
    private final Supplier<Optional<Asleep>> asleep;
    private final Alarm alarm;
    private final Duration calmPeriod;

    /** The membership that has shown the removal; null unless this replica counts as removed. */
    private volatile @Nullable Membership without;

    private boolean wasInDoubt;
    private int openQuestions;

    /** How often it has asked while asleep. A node may have thousands of groups without a leader. */
    private int sleepingRounds;

    private RemovalWatch(ApplicationGroup application, Supplier<Optional<Asleep>> asleep) {
        this.group = application.group();
        this.self = group.context().self();
        this.engine = group.engine();
        this.calls = group.calls();
        this.sessions = application.sessions();
        this.asleep = asleep;
        this.calmPeriod = group.context().host().isPresent() ? HOSTED_PERIOD : PERIOD;
        this.alarm = new Alarm(group.lanes(), this::check);
    }

    /**
     * Adds a watch to a group, before that is started.
     *
     * @param asleep while the replica sleeps with a leader, the watch rests until {@link #resume}
     */
    public static RemovalWatch addTo(ApplicationGroup group, Supplier<Optional<Asleep>> asleep) {
        RemovalWatch watch = new RemovalWatch(group, asleep);
        watch.calls.serve(TOPIC, (from, request) -> watch.confirmedView());
        watch.engine.addListener(watch::onEvent);
        watch.group.addConcerns(watch::concerns);
        return watch;
    }

    /** May be called on any thread. */
    public void resume() {
        alarm.ringWithin(calmPeriod.toNanos());
    }

    private CompletionStage<Bytes> confirmedView() {
        // The read would wake a sleeping group for an election, out of its turn.
        if (engine.status().leader().isEmpty()) {
            throw new ConsensusError.NotLeader(Optional.empty()).asException();
        }
        return engine.read(ReadMode.LINEARIZABLE).thenApply(read -> {
            if (read instanceof ReadResult.Refused refused) {
                throw refused.error().asException();
            }
            return OperationCodec.VIEW.encode(group.view());
        });
    }

    private void onEvent(EngineEvent event) {
        if (event.kind() == EngineEvent.Kind.STARTED) {
            resume();
        } else if (without != null) {
            group.lanes().loop(() -> update(engine.status()));
        }
    }

    private void check() {
        EngineStatus status = engine.status();
        Optional<Asleep> sleep = asleep.get();
        boolean sleeps = sleep.isPresent();
        if (status.failure().isPresent() || sleep.flatMap(Asleep::leader).isPresent()) {
            wasInDoubt = false;
            sleepingRounds = 0;
            return;
        }
        update(status);
        boolean isInDoubt = without == null && isInDoubt(status);
        Duration period = isInDoubt || without != null ? PERIOD : calmPeriod;
        alarm.ringWithin(sleeps ? SLEEPING_PERIOD.toNanos() << sleepingRounds : period.toNanos());
        // An election is usually over before the second look.
        if (isInDoubt && wasInDoubt && openQuestions == 0) {
            sleepingRounds = sleeps ? Math.min(sleepingRounds + 1, SLEEPING_DOUBLINGS_MAX) : 0;
            status.membership().members().stream()
                    .map(Member::id)
                    .filter(node -> !node.equals(self))
                    .forEach(this::ask);
        }
        wasInDoubt = isInDoubt;
    }

    private boolean isInDoubt(EngineStatus status) {
        return !status.membership().contains(self)
                || !(status.leading() || status.peers().stream().anyMatch(peer -> leads(peer, status)));
    }

    private static boolean leads(EngineStatus.Peer peer, EngineStatus status) {
        return status.leader().filter(peer.id()::equals).isPresent()
                && peer.sinceContactMillis() >= 0
                && peer.sinceContactMillis() < SILENCE_MILLIS_MAX;
    }

    private void ask(NodeId peer) {
        openQuestions++;
        calls.call(peer, TOPIC, Bytes.EMPTY, ANSWER_TIMEOUT)
                .thenApply(OperationCodec.VIEW::decode)
                .whenCompleteAsync(
                        (view, failure) -> {
                            openQuestions--;
                            if (failure == null) {
                                onAnswer(view);
                            }
                        },
                        group.lanes()::loop);
    }

    private void onAnswer(GroupView view) {
        Membership members = view.membership();
        EngineStatus own = engine.status();
        if (without == null && view.isMembershipDecided() && !members.contains(self) && !isAddedAfter(members, own)) {
            LOG.warn("{}", concern().message());
            suspend();
            without = members;
        }
    }

    private boolean isAddedAfter(Membership removal, EngineStatus own) {
        return own.membership().version() > removal.version()
                && own.membership().contains(self);
    }

    /** Refuses again at each look, since a request may have passed just before the first time. */
    private void update(EngineStatus own) {
        Membership removal = without;
        if (removal == null) {
            return;
        }
        if (isAddedAfter(removal, own)) {
            LOG.info(
                    "node {} is a member of group {} again",
                    self,
                    group.context().group());
            sessions.resume();
            without = null;
        } else {
            suspend();
        }
    }

    private void suspend() {
        sessions.suspend(new ConsensusError.Invalid(concern().message()));
    }

    /** May be called on any thread. */
    private List<Concern> concerns() {
        return without == null ? List.of() : List.of(concern());
    }

    private Concern concern() {
        boolean isHosted = group.context().host().isPresent();
        return new Concern(
                "removed",
                "node %s was removed from %s"
                        .formatted(self, isHosted ? "group " + group.context().group() : "its group"),
                isHosted
                        ? "use a member's replica, and remove the group from this node, or let it join again"
                        : "use a member's replica, and stop this one, or add it again",
                "");
    }
}
