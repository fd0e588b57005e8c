package io.quorate.testkit.people;

import io.quorate.api.FoundingRule;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Checks that one process founds a history only when its {@link FoundingRule} allows it, after it has listened for
 * callers, and never beside a group that calls it.
 */
final class FoundingCheck {

    /** A node's clock may be off, but it must remember a call at least this long. */
    private static final long CALL_NANOS = Duration.ofSeconds(2).toNanos();

    /**
     * The rule that a site's nodes run with, and the one that they are held to. So a site that names no rule is held to
     * what the manual says of the default.
     */
    record Rule(FoundingRule given, FoundingRule promised) {
        static final Rule UNNAMED = new Rule(FoundingRule.DEFAULT, FoundingRule.ALL);

        static Rule named(FoundingRule rule) {
            return new Rule(rule, rule);
        }
    }

    private final FoundingRule rule;
    private final List<NodeId> voters;
    private final LongSupplier now;

    /** Until when a caller that waits between its attempts may have been unable to get through. */
    private final long listeningEnd;

    /** The node itself, and those that it has heard while they had no history. */
    private final Set<NodeId> withoutHistory = new TreeSet<>();

    /** When each node whose last hello had a history has sent it. */
    private final Map<NodeId, Long> calls = new TreeMap<>();

    private boolean mayHaveJoined;
    private boolean isRequested;

    FoundingCheck(NodeId self, Config config, LongSupplier now, Duration reconnectMax) {
        this.rule = config.rule().promised();
        this.voters = Membership.initial(config.members()).voters();
        this.now = now;
        this.listeningEnd = now.getAsLong() + reconnectMax.toNanos();
        withoutHistory.add(self);
    }

    void onRequested() {
        isRequested = true;
    }

    /** @param isPaused whether the process may act on an overdue timer before it reads the hello */
    void onHello(NodeId from, boolean isWithoutHistory, boolean isPaused) {
        calls.remove(from);
        if (isWithoutHistory) {
            withoutHistory.add(from);
        } else {
            mayHaveJoined = true;
            if (!isPaused) {
                calls.put(from, now.getAsLong());
            }
        }
    }

    /**
     * What is wrong with the history that the process has just got, if anything.
     *
     * @param decidesAlone whether it is a quorum by itself, and so cannot have joined
     */
    Optional<String> onHistory(boolean decidesAlone) {
        if (mayHaveJoined && !decidesAlone) {
            return Optional.empty();
        }
        if (calls.values().stream().anyMatch(at -> now.getAsLong() - at < CALL_NANOS)) {
            return Optional.of("founds a history while the nodes " + calls.keySet() + " call it");
        }
        if (!isRequested && now.getAsLong() < listeningEnd) {
            return Optional.of("founds a history before it has listened for callers");
        }
        long empty = voters.stream().filter(withoutHistory::contains).count();
        boolean isAllowed = switch (isRequested ? FoundingRule.MAJORITY : rule) {
            case MAJORITY -> decidesAlone || 2 * empty > voters.size();
            case ALL -> empty == voters.size();
            case MANUAL -> false;
        };
        return isAllowed
                ? Optional.empty()
                : Optional.of("founds a history under the rule %s, while of the voters %s only %s had no data"
                        .formatted(rule, voters, withoutHistory));
    }
}
