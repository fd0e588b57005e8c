package io.quorate.runtime.database;

import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.runtime.database.OriginCalls.Answer;
import io.quorate.runtime.platform.Lanes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the data of a founder with those of the others, before it applies its first position. Used on the group's
 * loop lane, except where a method says otherwise.
 *
 * <p>It begins if a founder with the same data has begun. It stops if one with other data has. Otherwise it begins with
 * a majority, unless it hears a founder with other data: a majority of empty replicas must not outvote the one that has
 * the application's data. A voter that has begun from a snapshot cannot compare, and counts only if no further one is
 * left to ask.
 */
final class FounderCheck {

    private static final Logger LOG = LoggerFactory.getLogger(FounderCheck.class);

    private static final Duration TIMEOUT_MIN = Duration.ofSeconds(1);
    private static final Duration TIMEOUT_MAX = Duration.ofSeconds(8);
    private static final long PAUSE_NANOS = Duration.ofMillis(200).toNanos();

    /** The replica. */
    interface Host {

        /** Fails requests with {@code why}, until it is called without one. */
        void refuseRequests(Optional<ConsensusError> why);

        void stop(ConsensusError why);
    }

    /**
     * This replica at its start.
     *
     * @param voters the present ones; founders may have been removed since
     * @param data empty if the state is beyond position 0, or cannot be compared
     * @param isAtStart whether the state is still at position 0, which a snapshot may change
     */
    record Founder(NodeId self, Supplier<List<NodeId>> voters, Optional<Origin> data, BooleanSupplier isAtStart) {}

    private final Founder founder;
    private final DatabaseRecord record;
    private final OriginCalls calls;
    private final Lanes lanes;
    private final Host host;
    private final CompletableFuture<Void> confirmed = new CompletableFuture<>();
    private volatile Optional<Concern> concern = Optional.empty();

    FounderCheck(Founder founder, DatabaseRecord record, OriginCalls calls, Lanes lanes, Host host) {
        this.founder = founder;
        this.record = record;
        this.calls = calls;
        this.lanes = lanes;
        this.host = host;
    }

    /** What this replica tells its peers. */
    Answer answer() {
        Optional<Origin> begun = record.origin();
        return new Answer(
                begun.or(() -> founder.data.filter(any -> founder.isAtStart.getAsBoolean())), begun.isPresent(), false);
    }

    /** May be called on any thread. */
    List<Concern> concerns() {
        return concern.stream().toList();
    }

    /** As {@link io.quorate.runtime.host.apply.InitialData#confirm}. May be called on any thread. */
    CompletionStage<Void> confirm() {
        founder.data.ifPresentOrElse(own -> lanes.loop(() -> begin(own)), () -> confirmed.complete(null));
        return confirmed;
    }

    private void begin(Origin own) {
        Optional<Origin> earlier = record.origin();
        if (earlier.isEmpty()) {
            ask(own, TIMEOUT_MIN);
        } else if (earlier.get().contradicts(own)) {
            stop("node %s has the data %s, but has begun with %s, and has no snapshot of them"
                    .formatted(founder.self, own, earlier.get()));
        } else {
            confirmed.complete(null);
        }
    }

    private void ask(Origin own, Duration timeout) {
        List<NodeId> voters = founder.voters.get();
        calls.ask(voters.stream().filter(id -> !id.equals(founder.self)).toList(), timeout)
                .thenAccept(answers -> lanes.loop(() -> judge(own, voters, answers, timeout)));
    }

    private void judge(Origin own, List<NodeId> voters, Map<NodeId, Answer> answers, Duration timeout) {
        Predicate<Answer> differs =
                each -> each.origin().filter(own::contradicts).isPresent();
        String begunOthers = describe(answers, differs.and(Answer::hasBegun));
        String others = describe(answers, differs);
        boolean hasBegunAlike =
                answers.values().stream().anyMatch(differs.negate().and(Answer::hasBegun));
        List<NodeId> silent = voters.stream()
                .filter(id -> !id.equals(founder.self) && !answers.containsKey(id))
                .toList();
        long unknowing = answers.values().stream()
                .filter(each -> each.origin().isEmpty() && !each.isInMemory())
                .count();
        boolean isMajority = silent.isEmpty() || 2 * (silent.size() + unknowing) < voters.size();
        if (!founder.isAtStart.getAsBoolean()) {
            report(Optional.empty(), false);
        } else if (hasBegunAlike || (others.isEmpty() && isMajority)) {
            report(Optional.empty(), false);
            lanes.storage(() -> store(own));
        } else if (!begunOthers.isEmpty()) {
            report(Optional.empty(), false);
            stop("node %s has the data %s, but its group has begun with other data: %s"
                    .formatted(founder.self, own, begunOthers));
        } else {
            report(Optional.of(others.isEmpty() ? waitingFor(silent) : disagreement(own, others)), !others.isEmpty());
            Duration next = isMajority || timeout.equals(TIMEOUT_MAX) ? timeout : timeout.multipliedBy(2);
            lanes.loopAfter(PAUSE_NANOS, () -> ask(own, next));
        }
    }

    private static String describe(Map<NodeId, Answer> answers, Predicate<Answer> which) {
        return answers.entrySet().stream()
                .filter(each -> which.test(each.getValue()))
                .map(each -> "node " + each.getKey() + " has "
                        + each.getValue().origin().orElseThrow())
                .collect(Collectors.joining(", and "));
    }

    private Concern disagreement(Origin own, String others) {
        return new Concern(
                "founding",
                "the initial members have different data, and apply no command: node %s has %s, but %s"
                        .formatted(founder.self, own, others),
                "stop the members with the wrong data, give them a copy of the right database, and start them again",
                "");
    }

    private Concern waitingFor(List<NodeId> silent) {
        return new Concern(
                "founding",
                "node %s applies no command until it has compared its data with those of the nodes %s"
                        .formatted(founder.self, silent),
                "start those nodes, or replace this replica",
                "");
    }

    private void report(Optional<Concern> now, boolean refusesRequests) {
        if (!now.equals(concern)) {
            concern = now;
            now.ifPresent(present -> LOG.warn("{}", present.message()));
            host.refuseRequests(
                    now.filter(any -> refusesRequests).map(present -> new ConsensusError.Invalid(present.message())));
        }
    }

    private void store(Origin own) {
        try {
            record.beginWith(own);
            confirmed.complete(null);
        } catch (ConsensusException e) {
            host.stop(e.error());
        }
    }

    private void stop(String problem) {
        host.stop(
                new ConsensusError.Invalid(
                        problem
                                + ". Its database was not changed. Give it a copy of the database that the group began with, or replace this replica, which then gets a snapshot"));
    }
}
