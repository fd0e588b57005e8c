package io.quorate.server.meter;

import io.quorate.api.NodeId;
import io.quorate.kv.protocol.meter.SlowRequest;
import io.quorate.kv.v1.TopSubject;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names slow requests in the node's log, without their values. Culprits have a limit of their own, so that their
 * victims do not crowd them out. Thread-safe.
 */
final class SlowLines {

    private static final Logger LOG = LoggerFactory.getLogger(SlowLines.class);
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Admits a few lines in each window. */
    private final class Limit {
        private final int linesMax;
        private long windowEndNanos = nanoTime.getAsLong();
        private int lines;
        private long leftOut;

        Limit(int linesMax) {
            this.linesMax = linesMax;
        }

        /** The end of the next line, which counts those left out; empty if it is left out too. */
        synchronized Optional<String> admit() {
            long now = nanoTime.getAsLong();
            if (now - windowEndNanos >= 0) {
                windowEndNanos = now + WINDOW_NANOS;
                lines = 0;
            }
            if (lines == linesMax) {
                leftOut++;
                return Optional.empty();
            }
            String note = leftOut == 0 ? "" : "; " + leftOut + " before it were not logged";
            lines++;
            leftOut = 0;
            return Optional.of(note);
        }
    }

    private final NodeId self;
    private final LongSupplier nanoTime;
    private final Limit culprits;
    private final Limit others;

    SlowLines(NodeId self, LongSupplier nanoTime) {
        this.self = self;
        this.nanoTime = nanoTime;
        this.culprits = new Limit(10);
        this.others = new Limit(3);
    }

    void log(SlowRequest request) {
        if (request.isCulprit()) {
            culprits.admit()
                    .ifPresent(note -> LOG.info(
                            "node {} held up all writes for {} ms, to apply {} at position {}{}",
                            self,
                            millis(request.applyNanos()),
                            describe(request),
                            request.position(),
                            note));
        } else {
            others.admit()
                    .ifPresent(note -> LOG.info(
                            "node {} took {} ms to answer {}, with the outcome {}{}",
                            self,
                            millis(request.nanos()),
                            describe(request),
                            request.outcome().word(),
                            note));
        }
    }

    private static long millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    private static String describe(SlowRequest request) {
        TopSubject subject = Subjects.of(request);
        return subject.getProtocol()
                + " "
                + subject.getCommand()
                + part("of key", subject.getKey())
                + part("in", subject.getScope())
                + part("by user", subject.getUser())
                + part("from client", subject.getClient())
                + part("at", subject.getAddress());
    }

    private static String part(String words, String text) {
        return text.isEmpty() ? "" : " " + words + " '" + text + "'";
    }
}
