package io.quorate.server.audit;

import io.quorate.admin.json.Json;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.access.AuditEvent;
import io.quorate.kv.protocol.access.AuditLog;
import io.quorate.kv.protocol.access.Refusal;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.config.AuditConfig;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The audit log of a node: JSON lines in a file. Each line also goes to the node's log, as a
 * warning if the file could not take it.
 */
@Singleton
public final class NodeAudit implements AuditLog, NodeService {

    private static final Logger LOG = LoggerFactory.getLogger(NodeAudit.class);
    private static final long PERIOD_MILLIS = 10_000;
    private static final int WAITING_LINES_MAX = 10_000;
    private static final int TEXT_LENGTH_MAX = 4_000;

    private final NodeId self;
    private final LongSupplier version;
    private final Scheduler scheduler;
    private final AuditFile file;
    private final Refusals refusals = new Refusals();
    private final LineBudgets budgets = new LineBudgets();
    private final BlockingQueue<String> waiting = new LinkedBlockingQueue<>(WAITING_LINES_MAX);
    private final AtomicBoolean isWriteDue = new AtomicBoolean();
    private final AtomicBoolean isPeriodOpen = new AtomicBoolean();

    NodeAudit(NodeConfig config, VersionedStore store, Scheduler scheduler) {
        this.self = config.self();
        this.version = store::version;
        this.scheduler = scheduler;
        this.file = new AuditFile(AuditConfig.of(config));
    }

    @Override
    public void record(Requester who, AuditEvent event) {
        String line = line(who, event).toString();
        if (budgets.admits(who.user(), line.length(), event.position().orElseGet(version))) {
            write(line);
        }
        openPeriod();
    }

    /** As {@link #record}, without a limit, for what only an administrator can do. */
    public void recordAlways(Requester who, AuditEvent event) {
        write(line(who, event).toString());
    }

    private Json line(Requester who, AuditEvent event) {
        Json line =
                line(word(event.kind()), who, event.action(), event.position())
                        .put("target", bounded(event.target()))
                        .put("outcome", word(event.outcome()));
        event.keys().ifPresent(keys -> line.put("keys", keys));
        return line;
    }

    @Override
    public void refuse(Requester who, Refusal.Reason reason, String action, String object) {
        if (refusals.add(who, reason, bounded(action), bounded(object), scheduler.wallMillis())) {
            write(refusal(who, reason, action, object, 1));
        }
        openPeriod();
    }

    private void openPeriod() {
        if (isPeriodOpen.compareAndSet(false, true)) {
            scheduler.after(PERIOD_MILLIS, this::endPeriod);
        }
    }

    private void endPeriod() {
        isPeriodOpen.set(false);
        Refusals.Unwritten unwritten = refusals.endPeriod();
        for (Refusal each : unwritten.repeated()) {
            write(refusal(each.who(), each.reason(), each.action(), each.object(), each.count()));
        }
        for (LineBudgets.LeftOut each : budgets.endPeriod()) {
            write(
                    line("records-left-out")
                            .put("user", each.user())
                            .put("count", each.count())
                            .put("first_position", each.firstPosition())
                            .put("last_position", each.lastPosition()));
        }
        if (unwritten.others() > 0) {
            write(line("refusals-left-out").put("count", unwritten.others()));
        }
    }

    private Json refusal(
            Requester who, Refusal.Reason reason, String action, String object, long count) {
        return line("refusal", who, action, OptionalLong.empty())
                .put("target", bounded(object))
                .put("reason", word(reason))
                .put("count", count);
    }

    private Json line(String kind, Requester who, String action, OptionalLong position) {
        return line(kind)
                .put("user", who.user())
                .put("address", who.address())
                .put("protocol", who.protocol())
                .put("client", bounded(who.client()))
                .put("position", position.orElseGet(version))
                .put("position_exact", position.isPresent())
                .put("action", bounded(action));
    }

    private Json line(String kind) {
        return new Json()
                .put("time", Instant.ofEpochMilli(scheduler.wallMillis()).toString())
                .put("node", self.value())
                .put("kind", kind);
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static String bounded(String text) {
        return text.length() <= TEXT_LENGTH_MAX ? text : text.substring(0, TEXT_LENGTH_MAX) + "…";
    }

    private void write(Json line) {
        write(line.toString());
    }

    private void write(String line) {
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

    private synchronized void writeWaiting() {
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

    @Override
    public List<Refusal> refusals() {
        return refusals.newestFirst();
    }

    @Override
    public void clearRefusals() {
        refusals.clear();
    }

    @Override
    public void stop() {
        endPeriod();
        writeWaiting();
    }
}
