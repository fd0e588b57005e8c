package io.quorate.admin.port;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns of one refusal a second at most, so that strangers cannot flood the log. Thread-safe. */
final class RefusalLog {

    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);

    private static final long WARNING_NANOS = Duration.ofSeconds(1).toNanos();

    private final AtomicLong warnedNanos = new AtomicLong(System.nanoTime() - WARNING_NANOS);

    void warn(String what, @Nullable Object caller, @Nullable String reason) {
        long now = System.nanoTime();
        long last = warnedNanos.get();
        if (now - last >= WARNING_NANOS && warnedNanos.compareAndSet(last, now)) {
            LOG.warn("refuses {} from {}: {}", what, caller, reason);
        }
    }
}
