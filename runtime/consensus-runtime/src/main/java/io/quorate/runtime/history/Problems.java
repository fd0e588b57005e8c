package io.quorate.runtime.history;

import io.quorate.api.HistoryStatus.Problem;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The problems that a node reports. It waits before it reports one of its own that arises while it runs, since every
 * new node waits a moment for its peers.
 */
final class Problems {

    private static final long OWN_DELAY_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final NodeId self;
    private final Consumer<Problem> arose;
    private OptionalLong ownSince = OptionalLong.empty();
    private volatile List<Problem> reported = List.of();

    Problems(NodeId self, Consumer<Problem> arose) {
        this.self = self;
        this.arose = arose;
    }

    /** Reports a problem that the start has found, without the delay. */
    void foundAtStart(Problem problem, long now) {
        ownSince = OptionalLong.of(now - OWN_DELAY_NANOS);
        update(List.of(problem), now);
    }

    void update(List<Problem> found, long now) {
        ownSince = found.stream().anyMatch(this::isOwn) ? OptionalLong.of(ownSince.orElse(now)) : OptionalLong.empty();
        boolean isLasting = now - ownSince.orElse(now) >= OWN_DELAY_NANOS;
        List<Problem> before = reported;
        reported =
                found.stream().filter(problem -> isLasting || !isOwn(problem)).toList();
        reported.stream().filter(problem -> !before.contains(problem)).forEach(arose);
    }

    private boolean isOwn(Problem problem) {
        return problem.node().equals(self);
    }

    /** May be called on any thread. */
    List<Problem> reported() {
        return reported;
    }
}
