package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Fetch;
import io.quorate.paxos.core.PaxosMessage.Promise;
import io.quorate.paxos.core.PaxosMessage.Values;
import io.quorate.paxos.core.PaxosMessage.Wanted;
import io.quorate.runtime.Effects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs phase 1: collects promises under the newest configuration that any voter knows, and then fetches the values that
 * must be proposed again.
 */
final class PreparePhase {

    /** The result of {@link #advance}. */
    enum Outcome {
        /**
         * Phase 1 is not finished: the candidate still lacks promises, or some of the values that it must propose
         * again. Also returned if no attempt is running.
         */
        OPEN,
        /** A prepare quorum has promised, and the candidate has all the values that it must propose again. */
        WON,
        /** While this node was leading, another leader has decided a newer configuration. */
        OVERTAKEN,
        /** This node does not vote under the newest configuration. */
        REMOVED
    }

    private final NodeState node;
    private final ValueRequest request;
    private @Nullable Candidate running;

    /**
     * Whether the last request went to the only node that has the values, so that giving up would only fetch them
     * again.
     */
    private boolean awaitsSoleHolder;

    PreparePhase(NodeState node) {
        this.node = node;
        this.request = new ValueRequest(node);
    }

    /** The attempt at phase 1 that is in progress, if any. */
    Optional<Candidate> running() {
        return Optional.ofNullable(running);
    }

    boolean isRunning() {
        return running != null;
    }

    /**
     * Starts phase 1 for a ballot that this node has just promised itself.
     *
     * @param released the ballot of the leader that is transferring leadership to this node, or {@link Ballot#NONE}
     */
    void begin(long ballot, long released, Effects<PaxosMessage> effects) {
        Candidate started = new Candidate(
                ballot,
                node.learner().settled(),
                node.acceptor().newestLsn(),
                released,
                node.configurations().current(),
                node.self());
        start(started);
        started.sendPrepare(true, effects);
    }

    /**
     * Starts phase 1 among the voters of a newly chosen configuration, with the ballot that this node already leads
     * with.
     */
    void beginUnder(Configuration chosen, long ballot, Effects<PaxosMessage> effects) {
        Candidate started = new Candidate(ballot, chosen.version(), 0, Ballot.NONE, chosen, node.self());
        start(started);
        started.sendPrepare(false, effects);
    }

    private void start(Candidate started) {
        long ballot = started.ballot();
        long promised = node.acceptor().promised();
        check(ballot == promised, "own ballots are durable first: %d, promised %d", ballot, promised);
        check(running == null, "prepared before proposing: two attempts at once");
        running = started;
        awaitsSoleHolder = false;
    }

    void end() {
        running = null;
        request.end();
    }

    void onPromise(NodeId from, Promise promise, Effects<PaxosMessage> effects) {
        if (running != null) {
            running.add(from, promise, effects);
            node.learner().observeDecided(promise.decided());
        }
    }

    /**
     * Adds values that were fetched from another node.
     *
     * @return whether the running attempt at phase 1 lacked any of them
     */
    boolean onValues(NodeId from, Values values) {
        Candidate candidate = running;
        if (candidate == null || !candidate.isPrepared() || values.ballot() != candidate.ballot()) {
            return false;
        }
        if (values.items().isEmpty() && request.onEmptyReply(from)) {
            candidate.changeHolders();
        }
        boolean anyNew = candidate.add(values.items());
        if (anyNew) {
            request.end();
        }
        return anyNew;
    }

    /**
     * Advances phase 1 as far as the received promises and values allow.
     *
     * @param leads whether this node leads already, under an older configuration
     */
    Outcome advance(boolean leads, Effects<PaxosMessage> effects) {
        Candidate candidate = running;
        while (candidate != null) {
            Configuration newest = newestKnown(candidate);
            if (newest.version() <= candidate.configuration().version()) {
                return advance(candidate, effects);
            }
            node.learner()
                    .observeDecided(Math.max(candidate.base(), node.learner().decided()));
            if (leads) {
                return Outcome.OVERTAKEN;
            }
            if (!newest.isVoter(node.self())) {
                return Outcome.REMOVED;
            }
            candidate = restartUnder(newest, candidate, effects);
        }
        return Outcome.OPEN;
    }

    private Configuration newestKnown(Candidate candidate) {
        Configuration own = node.configurations().current();
        return own.version() > candidate.newest().version() ? own : candidate.newest();
    }

    private Outcome advance(Candidate candidate, Effects<PaxosMessage> effects) {
        boolean first = candidate.prepareIfPromised(node.acceptor(), node.learner());
        if (!candidate.isPrepared()) {
            return Outcome.OPEN;
        }
        if (candidate.hasAllValues(node.acceptor())) {
            return Outcome.WON;
        }
        if (first) {
            fetch(effects);
        }
        return Outcome.OPEN;
    }

    /** Restarts phase 1 with the same ballot, because a newer configuration governs the next slots. */
    private Candidate restartUnder(Configuration newest, Candidate before, Effects<PaxosMessage> effects) {
        node.configurations().registerMembers(newest, effects);
        Candidate next = new Candidate(
                before.ballot(),
                Math.max(before.base(), node.learner().decided()),
                before.promiseLsn(),
                before.released(),
                newest,
                node.self());
        running = next;
        request.end();
        next.sendPrepare(true, effects);
        return next;
    }

    /** Requests values that phase 1 still lacks from one node that has them, unless a request is open. */
    void fetch(Effects<PaxosMessage> effects) {
        Candidate candidate = running;
        if (candidate == null || request.peer().isPresent()) {
            return;
        }
        for (Map.Entry<NodeId, List<Wanted>> missing :
                candidate.missing(node.acceptor()).entrySet()) {
            if (!missing.getKey().equals(node.self())) {
                awaitsSoleHolder =
                        candidate.hasOneHolder(missing.getValue().get(0).slot());
                request.onSent(missing.getKey(), awaitsSoleHolder ? ValueRequest.BUSY_PEER_TIMEOUTS : 1);
                effects.send(missing.getKey(), new Fetch(candidate.ballot(), missing.getValue()));
                return;
            }
        }
        candidate.changeHolders();
    }

    /**
     * Handles a tick: resends the requests of phase 1 at intervals. A repeated Prepare also keeps the voters from
     * starting elections of their own.
     *
     * @param timeoutTicks how long the attempt may go on without progress
     * @return false if the attempt has timed out
     */
    boolean onTick(long timeoutTicks, Effects<PaxosMessage> effects) {
        Candidate candidate = running;
        if (candidate == null) {
            return true;
        }
        if (!node.acceptor().isDurable(candidate.promiseLsn())) {
            // Do not time out: no Prepare has been sent yet, since it waits for this node's promise
            // to be durable. A retry with a new ballot would only wait for the same slow disk
            // again.
            candidate.onSyncTick();
            return true;
        }
        int ticks = candidate.tick();
        if (candidate.isTimedOut(
                timeoutTicks + (awaitsSoleHolder ? (long) ValueRequest.BUSY_PEER_TIMEOUTS * node.contactTicks() : 0))) {
            return false;
        }
        if (ticks % Math.max(2, node.config().heartbeatTicks()) == 0) {
            candidate.sendPrepare(false, effects);
            if (candidate.isPrepared()) {
                fetch(effects);
            }
        }
        request.peer().ifPresent(holder -> await(holder, candidate, effects));
        return true;
    }

    private void await(NodeId holder, Candidate candidate, Effects<PaxosMessage> effects) {
        switch (request.onTick()) {
            case WAIT -> {}
            case PROBE -> effects.send(holder, new Fetch(candidate.ballot(), List.of()));
            case GIVE_UP -> candidate.changeHolders();
        }
    }
}
