package io.quorate.server.audit;

import io.quorate.admin.json.Json;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.access.AuditEvent;
import io.quorate.kv.protocol.access.AuditLog;
import io.quorate.kv.protocol.access.Refusal;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.Scheduler;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/** The audit log of one namespace at a node, as JSON lines. */
public final class NodeAudit implements AuditLog, NodeService {

    private static final long PERIOD_MILLIS = 10_000;

    private static final int TEXT_LENGTH_MAX = 4_000;

    private final NodeId self;
    private final LongSupplier version;
    private final Scheduler scheduler;
    private final AuditWriter writer;
    private final String namespace;
    private final RefusalCounts refusals = new RefusalCounts();
    private final LineBudgets budgets = new LineBudgets();

    /** In a further namespace, limits all its users together, since its admin can add any number. */
    private final Optional<LineBudgets> tenantBudget;

    private final AtomicBoolean isPeriodOpen = new AtomicBoolean();

    public NodeAudit(
            NodeConfig config, VersionedStore store, Scheduler scheduler, AuditWriter writer, String namespace) {
        this.self = config.self();
        this.version = store::version;
        this.scheduler = scheduler;
        this.writer = writer;
        this.namespace = namespace;
        this.tenantBudget =
                namespace.equals(NamespaceRouter.DEFAULT) ? Optional.empty() : Optional.of(new LineBudgets());
    }

    @Override
    public void record(Requester who, AuditEvent event) {
        String line = line(who, event).toString();
        if (budgets.admits(who.user(), line.length(), event.position().orElseGet(version))
                && (event.kind() == AuditEvent.Kind.ADMIN || isWithinTenantBudget(line, event))) {
            writer.write(line);
        }
        openPeriod();
    }

    /** As {@link #record}, without a user's limit, for what only an administrator can do. */
    public void recordAlways(Requester who, AuditEvent event) {
        String line = line(who, event).toString();
        if (isWithinTenantBudget(line, event)) {
            writer.write(line);
        }
    }

    private boolean isWithinTenantBudget(String line, AuditEvent event) {
        if (tenantBudget.isEmpty()) {
            return true;
        }
        openPeriod();
        return tenantBudget.get().admits("", line.length(), event.position().orElseGet(version));
    }

    private Json line(Requester who, AuditEvent event) {
        Json line = line(word(event.kind()), who, event.action(), event.position())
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
        RefusalCounts.Unwritten unwritten = refusals.endPeriod();
        for (Refusal each : unwritten.repeated()) {
            write(refusal(each.who(), each.reason(), each.action(), each.object(), each.count()));
        }
        List<LineBudgets.LeftOut> leftOut = new ArrayList<>(budgets.endPeriod());
        tenantBudget.ifPresent(budget -> leftOut.addAll(budget.endPeriod()));
        for (LineBudgets.LeftOut each : leftOut) {
            write(line("records-left-out")
                    .put("user", each.user())
                    .put("count", each.count())
                    .put("first_position", each.firstPosition())
                    .put("last_position", each.lastPosition()));
        }
        if (unwritten.others() > 0) {
            write(line("refusals-left-out").put("count", unwritten.others()));
        }
    }

    private Json refusal(Requester who, Refusal.Reason reason, String action, String object, long count) {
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
                .put("namespace", namespace)
                .put("kind", kind);
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static String bounded(String text) {
        return text.length() <= TEXT_LENGTH_MAX ? text : text.substring(0, TEXT_LENGTH_MAX) + "…";
    }

    private void write(Json line) {
        writer.write(line.toString());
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
        writer.writeWaiting();
    }
}
