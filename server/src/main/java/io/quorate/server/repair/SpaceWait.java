package io.quorate.server.repair;

import io.quorate.api.NodeId;
import io.quorate.api.internal.Shortage;
import io.quorate.kv.protocol.Backoff;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats the start of a node while it fails for lack of disk space. */
final class SpaceWait {

    private static final Logger LOG = LoggerFactory.getLogger(SpaceWait.class);

    /**
     * The backoff between attempts. Its maximum is long, because each attempt may restore most of a snapshot before it
     * fails.
     */
    private static final Backoff BACKOFF =
            new Backoff(Duration.ofMillis(250), Duration.ofSeconds(15), false, Integer.MAX_VALUE);

    private SpaceWait() {}

    /**
     * Calls {@code start} until it succeeds, with a pause after each attempt that fails on a full disk.
     *
     * @param beforePause runs before each such pause
     * @throws RuntimeException if {@code start} fails for another reason, or the wait is interrupted
     */
    static <T> T start(NodeId self, Supplier<T> start, Runnable beforePause) {
        for (int attempt = 1; ; attempt++) {
            try {
                return start.get();
            } catch (RuntimeException e) {
                if (!Shortage.isDiskFull(e)) {
                    throw e;
                }
                LOG.error(
                        "node {} waits for disk space to start; delete other files, or enlarge the disk: {}",
                        self,
                        e.getMessage());
                beforePause.run();
                sleep(BACKOFF.delayMillis(attempt), e);
            }
        }
    }

    private static void sleep(long millis, RuntimeException failure) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure;
        }
    }
}
