package io.quorate.server.audit;

import io.quorate.server.config.AuditConfig;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the audit lines of all namespaces to the node's one file. Each line also goes to the node's log, as a warning
 * if the file could not take it.
 */
@Singleton
public final class AuditWriter {

    private static final Logger LOG = LoggerFactory.getLogger(NodeAudit.class);

    private static final int WAITING_LINES_MAX = 10_000;

    private final Scheduler scheduler;
    private final AuditFile file;
    private final BlockingQueue<String> waiting = new LinkedBlockingQueue<>(WAITING_LINES_MAX);
    private final AtomicBoolean isWriteDue = new AtomicBoolean();

    public AuditWriter(NodeConfig config, Scheduler scheduler) {
        this.scheduler = scheduler;
        this.file = new AuditFile(AuditConfig.of(config));
    }

    void write(String line) {
        if (!waiting.offer(line)) {
            LOG.warn("the audit log {} is too slow for {}", file.path(), line);
        }
        if (isWriteDue.compareAndSet(false, true)) {
            scheduler.blocking(this::writeWhileDue);
        }
    }

    /** At most one of these runs, so a disk that hangs holds only one thread. */
    private void writeWhileDue() {
        do {
            try {
                writeWaiting();
            } finally {
                isWriteDue.set(false);
            }
        } while (!waiting.isEmpty() && isWriteDue.compareAndSet(false, true));
    }

    synchronized void writeWaiting() {
        List<String> lines = new ArrayList<>();
        waiting.drainTo(lines);
        if (lines.isEmpty()) {
            return;
        }
        try {
            file.append(lines);
            lines.forEach(line -> LOG.info("audit {}", line));
        } catch (IOException e) {
            String why = e.toString();
            lines.forEach(line -> LOG.warn("cannot write to {} ({}): {}", file.path(), why, line));
        }
    }
}
