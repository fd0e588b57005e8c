package io.quorate.runtime.poll;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.GroupAdmin;
import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.runtime.platform.Lanes;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the wait for an operation that has made no progress for {@link GroupAdmin#STANDSTILL_TIMEOUT}. Time is counted
 * in checks, which a paused process misses.
 */
public record Standstill(NodeId node, Lanes lanes) {

    private static final Logger LOG = LoggerFactory.getLogger(Standstill.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Fails {@code result} if it stands still. Work that shows no progress at all is not judged. */
    public void watch(CompletableFuture<?> result, Supplier<Optional<OperationProgress>> progress) {
        checkLater(result, progress, Optional.empty(), Duration.ZERO);
    }

    private void checkLater(
            CompletableFuture<?> result,
            Supplier<Optional<OperationProgress>> progress,
            Optional<OperationProgress> before,
            Duration still) {
        if (result.isDone()) {
            return;
        }
        if (still.compareTo(GroupAdmin.STANDSTILL_TIMEOUT) >= 0) {
            result.completeExceptionally(failure(before.orElseThrow()));
            return;
        }
        lanes.loopAfter(PAUSE.toNanos(), () -> {
            Optional<OperationProgress> now = progress.get();
            boolean isStill = now.isPresent() && now.equals(before);
            checkLater(result, progress, now, isStill ? still.plus(PAUSE) : Duration.ZERO);
        });
    }

    private ConsensusException failure(OperationProgress last) {
        String problem = "node %s has made no progress with its %s for %d s: it %s"
                .formatted(
                        node,
                        last.kind().name().toLowerCase(Locale.ROOT),
                        GroupAdmin.STANDSTILL_TIMEOUT.toSeconds(),
                        last.step());
        LOG.warn("{}", problem);
        return new ConsensusException(
                new ConsensusError.Timeout(GroupAdmin.STANDSTILL_TIMEOUT), new IllegalStateException(problem));
    }
}
