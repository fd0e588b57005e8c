package io.quorate.server.repair;

import io.quorate.api.NodeId;
import io.quorate.api.support.Shortage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats the start of a node while it fails for lack of disk space. */
final class SpaceWait {

    private static final Logger LOG = LoggerFactory.getLogger(SpaceWait.class);
    private static final long PAUSE_MILLIS_MIN = 250;

    /** An attempt may restore most of a snapshot before it fails. */
    private static final long PAUSE_MILLIS_MAX = 15_000;

    private SpaceWait() {}

    /**
     * @param beforePause runs after each attempt that has met a full disk
     * @throws RuntimeException as {@code start} does; for a full disk only after an interrupt
     */
    static <T> T start(NodeId self, Supplier<T> start, Runnable beforePause) {
        for (long pause = PAUSE_MILLIS_MIN; ; pause = Math.min(PAUSE_MILLIS_MAX, 2 * pause)) {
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
                sleep(pause, e);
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
