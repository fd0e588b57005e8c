package io.quorate.runtime.digest;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.StateComparison;
import io.quorate.api.StateComparison.Result;
import io.quorate.api.StateComparison.Verdict;
import io.quorate.runtime.digest.DigestMessages.Answer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Judges the samples of one round.
 *
 * <p>A member has diverged only if a majority of the voters has another state, and the difference is proven: the states
 * are canonical and of one version of the application, or that majority has also accepted or rejected other commands,
 * and its version is not older. Either sign alone is a suspicion, since equal states may have different snapshots, and
 * a command may fail on one node after it has had its effect.
 */
final class Verdicts {

    private static final String ONLY_COUNTS_MATCH =
            "its snapshot matches the others' only in how often each byte occurs; implement CanonicalState";

    /** Equal states of different kinds may have different digests. */
    private record Kind(int version, boolean isCanonical) {
        boolean isAtMost(Kind other) {
            return isCanonical == other.isCanonical && version <= other.version;
        }
    }

    private record State(Kind kind, Bytes digest) {}

    private record Course(State state, RejectedPositions rejected) {}

    private final Round.Outcome outcome;
    private final Membership members;
    private final long position;
    private final Map<NodeId, State> states = new TreeMap<>();

    /** For each member with a sample, its rejections in the range that all of them know. */
    private final Map<NodeId, RejectedPositions> rejected = new TreeMap<>();

    Verdicts(Round.Outcome outcome, Membership members) {
        this.outcome = outcome;
        this.members = members;
        this.position = outcome.request().position();
        Map<NodeId, Sample> samples = new TreeMap<>();
        for (Member member : members.members()) {
            outcome.sampleOf(member.id()).ifPresent(sample -> samples.put(member.id(), sample));
        }
        long since = samples.values().stream()
                .mapToLong(each -> each.rejected().since())
                .max()
                .orElse(0);
        samples.forEach((node, sample) -> {
            rejected.put(node, sample.rejected().within(since, position));
            sample.state().ifPresent(state -> states.put(node, stateOf(sample, state)));
        });
    }

    private static State stateOf(Sample sample, Fingerprint state) {
        return new State(new Kind(sample.version(), state.isCanonical()), state.digest());
    }

    boolean doRejectionsDiffer() {
        return rejected.values().stream().distinct().count() > 1;
    }

    /**
     * The verdicts that members act on: matching counts of bytes are equal here, with a remark. They end a concern,
     * which a state in a hash table would otherwise never lose.
     */
    StateComparison comparison() {
        return new StateComparison(
                position,
                members.members().stream()
                        .map(Member::id)
                        .sorted()
                        .map(this::resultOf)
                        .toList());
    }

    /** A {@link #comparison} for its caller, to whom only the same bytes are equal. */
    static StateComparison forCaller(StateComparison comparison) {
        return new StateComparison(
                comparison.position(),
                comparison.members().stream().map(Verdicts::forCaller).toList());
    }

    private static Result forCaller(Result result) {
        return result.verdict() == Verdict.EQUAL && !result.detail().isEmpty()
                ? new Result(result.node(), Verdict.NOT_COMPARED, result.digest(), result.detail())
                : result;
    }

    private Result resultOf(NodeId node) {
        State own = states.get(node);
        if (own == null) {
            return withoutState(node, whyNoState(node));
        }
        return majorityOf(voter -> Optional.ofNullable(states.get(voter)))
                .map(majority -> against(majority, node, own))
                .orElseGet(() -> withoutMajority(node, own));
    }

    private Result against(State majority, NodeId node, State own) {
        if (own.digest.equals(majority.digest)) {
            return equal(node, own);
        }
        String differs = "its state differs from the majority's at position " + position;
        Optional<String> rejections = majorityOf(this::courseOf).flatMap(course -> deviation(node, course.rejected));
        if (rejections.isPresent() && own.kind.isAtMost(majority.kind)) {
            return result(node, Verdict.DIVERGED, rejections.get() + ", and " + differs);
        }
        if (!own.kind.equals(majority.kind)) {
            return withoutState(node, whyOtherKind(own.kind, majority.kind));
        }
        return own.kind.isCanonical
                ? result(node, Verdict.DIVERGED, differs)
                : result(node, Verdict.SUSPECTED, "its snapshot differs from the majority's at position " + position);
    }

    private Result withoutMajority(NodeId node, State own) {
        Kind first = states.values().iterator().next().kind;
        if (!own.kind.equals(first)) {
            return withoutState(node, whyOtherKind(own.kind, first));
        }
        List<State> comparable =
                states.values().stream().filter(each -> each.kind.equals(first)).toList();
        if (comparable.size() == 1) {
            return withoutState(node, "no other member can be compared with it");
        }
        return comparable.stream().allMatch(own::equals)
                ? equal(node, own)
                : result(node, Verdict.SPLIT, "the states differ at position " + position);
    }

    private Optional<Course> courseOf(NodeId node) {
        return Optional.ofNullable(states.get(node))
                .flatMap(state -> rejectedBy(node).map(its -> new Course(state, its)));
    }

    /** The result of a member whose state cannot be compared; its rejections still can. */
    private Result withoutState(NodeId node, String why) {
        return majorityOf(this::rejectedBy)
                .flatMap(majority -> deviation(node, majority))
                .map(deviation -> result(node, Verdict.SUSPECTED, deviation))
                .orElseGet(() -> result(node, Verdict.NOT_COMPARED, why));
    }

    private Optional<String> deviation(NodeId node, RejectedPositions majority) {
        return rejectedBy(node).filter(own -> !own.equals(majority)).map(own -> own.differenceFrom(majority));
    }

    private Optional<RejectedPositions> rejectedBy(NodeId node) {
        return Optional.ofNullable(rejected.get(node));
    }

    private Result equal(NodeId node, State own) {
        List<NodeId> alike = states.entrySet().stream()
                .filter(each -> each.getValue().digest.equals(own.digest))
                .map(Map.Entry::getKey)
                .toList();
        Optional<Bytes> usual = majorityOf(alike, this::exactOf);
        boolean isReordered = usual.isEmpty() || !usual.equals(exactOf(node));
        return result(node, Verdict.EQUAL, isReordered ? ONLY_COUNTS_MATCH : "");
    }

    private Optional<Bytes> exactOf(NodeId node) {
        return outcome.sampleOf(node).flatMap(Sample::state).map(Fingerprint::exact);
    }

    private String whyNoState(NodeId node) {
        Answer answer = outcome.answers().get(node);
        if (answer == null) {
            return "it does not answer";
        }
        return switch (answer.stage()) {
            case BEHIND -> "it has only reached position " + answer.position();
            case WORKING ->
                Optional.ofNullable(outcome.steps().get(node))
                        .map(step -> "it makes no progress while it " + step)
                        .orElse("it takes too long to read its state");
            case MISSED -> "it has passed the position without a digest";
            case DONE -> answer.sample().map(Sample::problem).orElse("");
        };
    }

    private static String whyOtherKind(Kind own, Kind others) {
        if (own.version != others.version && (own.version < 0 || others.version < 0)) {
            return "it runs another version of the application or of Quorate than others, or its database has yet to get their mark";
        }
        return own.version == others.version
                ? "only some members implement CanonicalState"
                : "it runs version %d of the application, and others run version %d"
                        .formatted(own.version, others.version);
    }

    private Result result(NodeId node, Verdict verdict, String detail) {
        State own = states.get(node);
        return new Result(node, verdict, own == null ? Bytes.EMPTY : own.digest, detail);
    }

    private <D> Optional<D> majorityOf(Function<NodeId, Optional<D>> digest) {
        return majorityOf(members.voters(), digest);
    }

    private static <D> Optional<D> majorityOf(Collection<NodeId> voters, Function<NodeId, Optional<D>> digest) {
        return DigestTally.of(voters, digest).majority();
    }
}
