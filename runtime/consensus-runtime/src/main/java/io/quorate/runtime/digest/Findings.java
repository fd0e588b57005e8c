package io.quorate.runtime.digest;

import io.quorate.api.Bytes;
import io.quorate.api.Concern;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.StateComparison;
import io.quorate.api.StateComparison.Result;
import io.quorate.api.StateComparison.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The members that were found to differ, each until it is found equal or leaves the group. Thread-safe. */
final class Findings {

    private static final Logger LOG = LoggerFactory.getLogger(Findings.class);

    private static final String DIVERGED = "diverged";
    private static final String STATES_DIFFER = "states-differ";
    private static final String MAYBE_HARMLESS =
            "if equal states can have different snapshots, implement CanonicalState; otherwise ";

    private final String group;
    private final boolean isReplaceable;

    /** What the remedy for an unproven difference begins with. */
    private final String preface;

    private final Map<NodeId, Result> differing = new TreeMap<>();

    /**
     * @param group names the group in the log
     * @param isReplaceable whether a member can be replaced under its ID
     * @param isCanonical whether the state has a canonical form
     */
    Findings(String group, boolean isReplaceable, boolean isCanonical) {
        this.preface = isCanonical ? "" : MAYBE_HARMLESS;
        this.group = group;
        this.isReplaceable = isReplaceable;
    }

    synchronized void add(StateComparison comparison, Membership members) {
        Map<NodeId, Verdict> before = verdicts();
        differing.keySet().removeIf(node -> !members.contains(node));
        for (Result result : comparison.members()) {
            if (result.verdict().isDifferent()) {
                differing.merge(result.node(), result, Findings::firstOfItsKind);
            } else if (result.verdict() == Verdict.EQUAL) {
                differing.remove(result.node());
            }
        }
        if (!verdicts().equals(before)) {
            concerns(members).forEach(concern -> LOG.error("{}: {}", group, concern.message()));
        }
    }

    private static Result firstOfItsKind(Result earlier, Result later) {
        return earlier.verdict() == later.verdict() ? earlier : later;
    }

    private Map<NodeId, Verdict> verdicts() {
        return differing.values().stream().collect(Collectors.toMap(Result::node, Result::verdict));
    }

    /** Names the members that are silent because they have diverged, and stopped. */
    synchronized StateComparison withStopped(StateComparison comparison, Set<NodeId> answering) {
        List<Result> results = new ArrayList<>();
        for (Result result : comparison.members()) {
            Result known = differing.getOrDefault(result.node(), result);
            results.add(
                    known.verdict() == Verdict.DIVERGED && !answering.contains(result.node())
                            ? new Result(known.node(), known.verdict(), Bytes.EMPTY, known.detail())
                            : result);
        }
        return new StateComparison(comparison.position(), results);
    }

    synchronized List<Concern> concerns(Membership members) {
        List<Concern> concerns = new ArrayList<>();
        List<Result> split = new ArrayList<>();
        for (Result result : differing.values()) {
            if (members.contains(result.node())) {
                switch (result.verdict()) {
                    case DIVERGED -> concerns.add(diverged(result));
                    case SUSPECTED -> concerns.add(suspected(result));
                    default -> split.add(result);
                }
            }
        }
        if (!split.isEmpty()) {
            concerns.add(split(split.get(0)));
        }
        return concerns;
    }

    private Concern diverged(Result result) {
        return new Concern(
                DIVERGED,
                "node " + result.node() + " has diverged, and has stopped: " + result.detail(),
                "fix the cause, such as an old version or a command that is not deterministic, and " + replacement(),
                command(result));
    }

    private Concern suspected(Result result) {
        return new Concern(
                STATES_DIFFER,
                "node " + result.node() + " may have diverged: " + result.detail(),
                preface + "fix the cause, and " + replacement(),
                command(result));
    }

    private Concern split(Result first) {
        return new Concern(
                STATES_DIFFER,
                first.detail() + ", and no majority of the voters agrees",
                preface + "fix the cause, decide which replica is right, and replace the others",
                "quorate cluster digest");
    }

    private String replacement() {
        return isReplaceable
                ? "replace it: stop it, empty its folder and any database of its own, and start it when the command says so"
                : "take it out of the members, remove its replica there, and let it join again";
    }

    private String command(Result result) {
        return isReplaceable ? "quorate cluster replace " + result.node() : "";
    }
}
