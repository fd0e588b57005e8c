package io.quorate.runtime.history;

import io.quorate.api.ConsensusError;
import io.quorate.api.FoundingRule;
import io.quorate.api.HistoryStatus.Kind;
import io.quorate.api.HistoryStatus.Problem;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.runtime.history.Hello.Belongs;
import io.quorate.runtime.history.Hello.Fresh;
import io.quorate.runtime.history.History.NodeStorage;
import io.quorate.runtime.history.History.Origin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Finds a history for a storage that has none: it joins the one that a peer has, or founds one with peers that have
 * none either.
 *
 * <p>Invariant: a node founds nothing while it hears of a history, or hears a node of an old release, which does not
 * say whether it has one. Nor does a voter with another first engine, so only a request founds beside it.
 *
 * <p>A group may have grown beyond the node's list, and its further members can only be heard when they call. So the
 * node founds nothing by itself until it has listened for as long as a caller waits between two attempts.
 */
final class Bootstrap {

    /** How soon a node sends its hello on a new connection to a peer that was down. */
    static final long CALL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How long enough founders wait for a member to which a connection has failed. */
    private static final long REFUSED_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long they wait for a member whose first connection is still being made. */
    private static final long CONNECTING_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** How long they wait for a member that is connected, but says nothing. */
    private static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * What a node has heard lately.
     *
     * @param oldReleases the problem of each peer that runs a release before 0.6.0
     * @param hasUnknownCaller whether a node sends envelopes, and its hello is yet to come
     * @param refusedStranger see {@link io.quorate.api.Transport#refusedStranger}
     */
    record Survey(
            List<Hello> hellos,
            List<Problem> oldReleases,
            boolean hasUnknownCaller,
            Optional<String> refusedStranger,
            List<PeerLink> links) {
        boolean isOldRelease(NodeId node) {
            return oldReleases.stream().anyMatch(problem -> problem.node().equals(node));
        }

        boolean hasHeard(NodeId node) {
            return hellos.stream().anyMatch(hello -> hello.from().equals(node));
        }
    }

    private final HistoryStore store;
    private final NodeStorage self;
    private final Membership listed;
    private final GroupSettings settings;
    private final FoundingRule rule;

    /** Whether the node is a voter, and none founds alone: the others must then join that one. */
    private final boolean isFounder;

    /** Whether the node is a quorum by itself. It then founds alone, and joins no history. */
    private final boolean decidesAlone;

    /** 0 for a node that starts with a history, unless it can begin further groups. */
    private final long listeningNanos;

    private volatile long startNanos;
    private volatile boolean isRequested;
    private volatile boolean isUnchallenged;

    /** Since when enough founders have been up. */
    private OptionalLong enoughSince = OptionalLong.empty();

    Bootstrap(HistoryStore store, Membership listed, GroupSettings settings, FoundingRule rule, Duration reconnectMax) {
        this.store = store;
        this.self = store.self();
        this.listed = listed;
        this.settings = settings;
        this.rule = rule;
        Optional<NodeId> soleDecider = settings.soleDecider(listed.voters());
        this.isFounder = listed.voters().contains(self.node()) && soleDecider.isEmpty();
        this.decidesAlone =
                !store.hasManyGroups() && !store.isReplacement() && soleDecider.equals(Optional.of(self.node()));
        // The quarter leaves time for the caller's connection and handshake.
        this.listeningNanos = store.history().isPresent() && !store.hasManyGroups()
                ? 0
                : (reconnectMax.toNanos() + CALL_NANOS) * 5 / 4;
    }

    /** Notes that the transport has started. */
    void onListening(long now) {
        startNanos = now;
    }

    boolean isListening(long now) {
        return now - startNanos < listeningNanos;
    }

    /** May be called on any thread. */
    boolean holdsEngine() {
        return decidesAlone && store.history().isEmpty();
    }

    /** See {@link HistoryGate#isUnchallenged}. May be called on any thread. */
    boolean isUnchallenged() {
        return isUnchallenged;
    }

    void watchCallers(Survey survey, long now) {
        boolean isDoubted = store.record().isWarned()
                || survey.refusedStranger().isPresent()
                || survey.hellos().stream()
                        .filter(hello -> hello.standing() instanceof Belongs)
                        .anyMatch(hello -> historyOf(hello).knowsOtherwise(self));
        isUnchallenged = !isDoubted && !isListening(now) && (store.history().isPresent() || !survey.hasUnknownCaller());
    }

    /** Lets a majority found, whatever the rule. May be called on any thread. */
    void request() {
        isRequested = true;
    }

    Fresh standing() {
        return new Fresh(
                mayFound() && !decidesAlone ? listed.voters() : List.of(),
                store.beginning(),
                settings,
                store.record().isWarned());
    }

    private boolean mayFound() {
        return !store.isReplacement()
                && store.record().awaited().isEmpty()
                && (store.hasManyGroups() || isFounder || decidesAlone);
    }

    /**
     * Stores a history if the survey allows one.
     *
     * @return what the node is waiting for, if that may need a person
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Amnesia} if a peer's history knows this node
     *     by another storage
     */
    Optional<Problem> advance(Survey survey, long now) {
        List<Hello> founded = survey.hellos().stream()
                .filter(each -> each.standing() instanceof Belongs)
                .toList();
        if (founded.isEmpty() && survey.oldReleases().isEmpty()) {
            return found(survey, now);
        }
        enoughSince = OptionalLong.empty();
        if (founded.isEmpty()) {
            return Optional.of(survey.oldReleases().get(0));
        }
        return store.isRestored() ? joinRestored(founded) : join(founded);
    }

    /** Whether a peer that may be up has not answered, and has had less than its time to do so. */
    boolean awaitsAnswers(Survey survey, long now) {
        List<NodeId> answered =
                survey.hellos().stream().filter(this::isAnswer).map(Hello::from).toList();
        return now - startNanos < SILENT_NANOS
                && survey.links().stream()
                        .filter(link -> link.connected() || link.problem().isEmpty() || survey.hasHeard(link.peer()))
                        .anyMatch(link -> !answered.contains(link.peer()) && !survey.isOldRelease(link.peer()));
    }

    /** A restored node joins no history with other data. */
    private Optional<Problem> joinRestored(List<Hello> founded) {
        List<Hello> own = founded.stream()
                .filter(each -> historyOf(each).beginning() == store.beginning())
                .toList();
        if (!own.isEmpty()) {
            return join(own);
        }
        return waiting(
                Kind.FOUNDERS_DIFFER,
                "was restored from a backup, but the nodes %s still run with other data; stop"
                        + " them, and restore them too",
                founded.stream().map(Hello::from).toList());
    }

    // ---- joining ----

    private Optional<Problem> join(List<Hello> founded) {
        List<Hello> answers = founded.stream().filter(this::isAnswer).toList();
        for (Hello hello : answers) {
            History history = historyOf(hello);
            if (!decidesAlone
                    && ((Belongs) hello.standing()).listsReceiver()
                    && store.record().awaited().map(history::hasId).orElse(true)
                    && !isAccused(history, founded)
                    && !hasOtherBeginning(history)) {
                store.save(store.record().with(store.isReplacement() ? history : history.joinedBy(self)));
                return Optional.empty();
            }
        }
        if (answers.isEmpty()) {
            return waiting(
                    Kind.NOT_ADDED,
                    "is called by node %s, which has data, but cannot reach that node",
                    founded.get(0).from());
        }
        store.save(store.record().warned());
        if (decidesAlone && listed.members().size() == 1) {
            // A rejoin would have nobody to call, so the list must be corrected first.
            return besideRunningGroup(answers.get(0));
        }
        for (Hello hello : answers) {
            if (hasLostData(hello)) {
                store.save(store.record().withDataLostIn(historyOf(hello)));
                throw amnesia(hello).asException();
            }
        }
        Hello first = answers.get(0);
        if (decidesAlone) {
            return besideRunningGroup(first);
        }
        return hasOtherBeginning(historyOf(first))
                ? waiting(
                        Kind.FOUNDERS_DIFFER,
                        "was given a state with which the group of node %s did not begin",
                        first.from())
                : waiting(
                        Kind.NOT_ADDED,
                        "has no data, and is not a member of the group that node %s runs",
                        first.from());
    }

    private Optional<Problem> besideRunningGroup(Hello caller) {
        return waiting(
                Kind.MEMBER_LIST,
                "has no data, and would be a quorum by itself, but node %s at %s runs a group that has data",
                caller.from(),
                caller.address());
    }

    /** Whether the sender hears this node too. A stray caller then decides nothing here. */
    private boolean isAnswer(Hello hello) {
        return hello.echo().equals(store.boot());
    }

    private static History historyOf(Hello hello) {
        return ((Belongs) hello.standing()).history();
    }

    /** Whether any node of this history knows this node by another storage. */
    private boolean isAccused(History history, List<Hello> founded) {
        return founded.stream()
                .filter(hello -> history.isSameAs(historyOf(hello)))
                .anyMatch(this::hasLostData);
    }

    private boolean hasLostData(Hello witness) {
        History history = historyOf(witness);
        boolean isDisowned = isAnswer(witness) && ((Belongs) witness.standing()).disownsReceiver();
        boolean wasAccused = store.record().lostIn().filter(history::hasId).isPresent();
        return !store.isReplacement() && (wasAccused || isDisowned || history.knowsOtherwise(self));
    }

    private boolean hasOtherBeginning(History history) {
        return store.beginning() != 0 && history.origin() == Origin.FOUNDED && history.beginning() != store.beginning();
    }

    private ConsensusError amnesia(Hello witness) {
        return new ConsensusError.Amnesia(
                self.node(),
                witness.from(),
                historyOf(witness).incarnationsOf(self.node()).stream()
                        .findFirst()
                        .map(known -> "incarnation " + known)
                        .orElse("an earlier incarnation"),
                "incarnation " + self.incarnation() + ", which is new");
    }

    // ---- founding ----

    private Optional<Problem> found(Survey survey, long now) {
        List<NodeId> voters = store.hasManyGroups() ? nodesOf(survey) : listed.voters();
        List<Hello> founders = survey.hellos().stream()
                .filter(hello -> voters.contains(hello.from()))
                .filter(hello -> isAnswer(hello) && agrees(hello))
                .toList();
        List<NodeId> missing = new ArrayList<>(voters);
        missing.remove(self.node());
        founders.forEach(hello -> missing.remove(hello.from()));

        boolean isEnough = mayFound() && isEnough(survey, voters.size(), missing.size());
        if (!isEnough || lacksRestoredState(survey)) {
            enoughSince = OptionalLong.empty();
            return whyNotFounded(survey, missing);
        }
        enoughSince = OptionalLong.of(enoughSince.orElse(now));
        long waited = now - enoughSince.getAsLong();
        boolean hasListened = (isRequested || !isListening(now)) && !survey.hasUnknownCaller();
        if (hasListened && (missing.isEmpty() || waited >= patienceNanos(survey))) {
            store.save(store.record().with(newHistory(decidesAlone ? List.of() : founders)));
        }
        return Optional.empty();
    }

    /** On a node with many groups, this node and all its peers. */
    private List<NodeId> nodesOf(Survey survey) {
        return Stream.concat(Stream.of(self.node()), survey.links().stream().map(PeerLink::peer))
                .toList();
    }

    private static Fresh fresh(Hello hello) {
        return (Fresh) hello.standing();
    }

    private boolean agrees(Hello hello) {
        return store.hasManyGroups()
                || decidesAlone
                || (fresh(hello).voters().equals(listed.voters())
                        && fresh(hello).settings().equals(settings)
                        && fresh(hello).beginning() == store.beginning());
    }

    /** Whether a peer was restored and this node was not, so that empty nodes could outvote it. */
    private boolean lacksRestoredState(Survey survey) {
        return store.beginning() == 0
                && survey.hellos().stream().anyMatch(hello -> fresh(hello).beginning() != 0);
    }

    private boolean isEnough(Survey survey, int voters, int missing) {
        // On a node with many groups, each group waits for its own founders.
        boolean isMajority = store.hasManyGroups() ? voters - missing > 1 : decidesAlone || 2 * missing < voters;
        if (isRequested) {
            return isMajority;
        }
        if (isWarnedAlone() || survey.refusedStranger().isPresent()) {
            return false;
        }
        boolean isWarned = store.record().isWarned()
                || withOtherEngine(survey).isPresent()
                || survey.hellos().stream().anyMatch(hello -> fresh(hello).isWarned());
        return switch (rule) {
            case MAJORITY -> isMajority && (!isWarned || missing == 0);
            case ALL -> missing == 0;
            case MANUAL -> false;
        };
    }

    /** No voter is left whose answer could outweigh what the node has heard of a history. */
    private boolean isWarnedAlone() {
        return decidesAlone && listed.voters().size() == 1 && store.record().isWarned();
    }

    private Optional<NodeId> withOtherEngine(Survey survey) {
        return survey.links().stream()
                .filter(FirstEngine::hasOtherEngine)
                .map(PeerLink::peer)
                .filter(listed.voters()::contains)
                .findFirst();
    }

    /** How long to wait for the members that have not been heard, and may have a history. */
    private static long patienceNanos(Survey survey) {
        return survey.links().stream()
                .filter(link -> !survey.hasHeard(link.peer()))
                .mapToLong(Bootstrap::patienceNanos)
                .max()
                .orElse(REFUSED_NANOS);
    }

    private static long patienceNanos(PeerLink link) {
        if (link.connected()) {
            return SILENT_NANOS;
        }
        return link.problem().isPresent() ? REFUSED_NANOS : CONNECTING_NANOS;
    }

    private History newHistory(List<Hello> founders) {
        List<NodeStorage> first = new ArrayList<>(List.of(self));
        founders.forEach(hello -> first.add(hello.sender()));
        return History.of(
                        store.hasManyGroups() ? Origin.SHARED : Origin.FOUNDED,
                        listed.members(),
                        store.beginning(),
                        first)
                .with(settings);
    }

    private Optional<Problem> whyNotFounded(Survey survey, List<NodeId> missing) {
        if (!mayFound()) {
            return waiting(Kind.NOT_ADDED, "hears no node of a running group");
        }
        for (Hello hello : survey.hellos()) {
            Fresh other = fresh(hello);
            if (other.beginning() == RestoreNotice.LOADING) {
                return waiting(Kind.NOT_FOUNDED, "waits for node %s, which is loading a backup", hello.from());
            }
            if (other.beginning() != store.beginning() && !other.voters().isEmpty()) {
                return waiting(
                        Kind.FOUNDERS_DIFFER,
                        "and node %s would begin with different states, as if only one had been"
                                + " restored, or from another backup",
                        hello.from());
            }
            if (other.settings().contradict(settings) && missing.contains(hello.from())) {
                return waiting(
                        Kind.FOUNDERS_DIFFER,
                        "would bootstrap a group with the setting %s, and node %s with %s",
                        settings,
                        hello.from(),
                        other.settings());
            }
            if (!agrees(hello) && missing.contains(hello.from())) {
                return waiting(
                        Kind.FOUNDERS_DIFFER,
                        "would bootstrap a group of the voters %s, and node %s %s",
                        listed.voters(),
                        hello.from(),
                        other.voters().isEmpty() ? "none" : "one of " + other.voters());
            }
        }
        Optional<NodeId> refusing = withOtherEngine(survey);
        if (refusing.isPresent()) {
            return waiting(
                    Kind.FOUNDERS_DIFFER,
                    "and node %s name different engines. If that node has data, start this one again while it is up; otherwise give both the same engine",
                    refusing.get());
        }
        if (survey.refusedStranger().isPresent()) {
            return waiting(
                    Kind.MEMBER_LIST,
                    "is called by a node that its list lacks, and that may have the group's data (%s)",
                    survey.refusedStranger().get());
        }
        if (store.hasManyGroups() && !store.record().isWarned()) {
            return Optional.empty();
        }
        String has = store.beginning() == 0 ? "has no data" : "has a backup";
        if (isWarnedAlone()) {
            return waiting(Kind.NOT_FOUNDED, "%s, and was called by a group that has data", has);
        }
        return rule == FoundingRule.MANUAL && !isRequested
                ? waiting(Kind.NOT_FOUNDED, "%s, and bootstraps a group only on request", has)
                : waiting(Kind.NOT_FOUNDED, "%s, and waits for the nodes %s", has, missing);
    }

    // The annotation that Error Prone asks for would be a dependency of applications.
    @SuppressWarnings("AnnotateFormatMethod")
    private Optional<Problem> waiting(Kind kind, String format, Object... values) {
        String description = "node " + self.node() + " " + format.formatted(values);
        return Optional.of(new Problem(kind, self.node(), description));
    }
}
