package io.quorate.server.overview;

import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.kv.protocol.meter.MetricsText;
import io.quorate.kv.protocol.meter.RequestKind;
import io.quorate.kv.protocol.meter.RequestOutcome;
import io.quorate.server.meter.Meters;
import io.quorate.server.replica.OpenNamespaces;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/**
 * A few metrics for each further namespace, among those of the node. All others are on the namespace's own page of
 * metrics.
 */
record NamespaceMetrics(int self, List<NamespaceStatus> all, OpenNamespaces open) {

    private static final List<Long> WRITE_BOUNDS_NANOS =
            List.of(TimeUnit.MILLISECONDS.toNanos(25), TimeUnit.MILLISECONDS.toNanos(500));

    String text() {
        MetricsText text = new MetricsText();
        if (!all.isEmpty()) {
            addCatalog(text);
            addReplicas(text);
            addWrites(text);
            addDamages(text);
        }
        return text.toString();
    }

    private void addCatalog(MetricsText text) {
        gauge(
                text,
                "ready",
                "1 once the namespace has been created.",
                each -> flag(each.getEntry().getReady()));
        gauge(text, "has_leader", "1 if a node that is up reports that it leads.", each -> flag(each.getLeader() != 0));
        gauge(text, "leading", "1 if this node leads.", each -> flag(each.getLeader() == self));
        gauge(
                text,
                "moving",
                "1 while its replicas are not where the catalog wants them.",
                each -> flag(each.getMoving()));
        gauge(
                text,
                "replicas",
                "The replicas that it should have.",
                each -> each.getEntry().getNodesCount());
        gauge(text, "voters_up", "Its voters that run.", NamespaceMetrics::votersUp);
        gauge(text, "bytes", "The size of its data.", NamespaceStatus::getBytes);
        gauge(
                text,
                "quota_bytes",
                "Its quota; NaN if it has none.",
                each -> each.getEntry().getQuotaBytes() == 0
                        ? Double.NaN
                        : (double) each.getEntry().getQuotaBytes());
    }

    private static long votersUp(NamespaceStatus namespace) {
        return namespace.getReplicasList().stream()
                .filter(replica -> replica.getUp() && replica.getState().getVotes())
                .count();
    }

    private void addReplicas(MetricsText text) {
        text.family("quorate_namespace_needs_attention", "gauge", "1 if this node's replica reports a concern.");
        open.all().forEach((name, replica) -> text.value(Map.of("name", name), flag(replica.needsPerson())));
        text.family(
                "quorate_namespace_requests_total",
                "counter",
                "The requests that this node's replica has served, by outcome.");
        open.all().forEach((name, replica) -> addRequests(text, name, replica.meters()));
    }

    private void addWrites(MetricsText text) {
        text.family(
                "quorate_namespace_write_seconds",
                "histogram",
                "The writes that have succeeded at this node's replica.");
        open.all()
                .forEach((name, replica) -> text.histogram(
                        Map.of("name", name),
                        replica.meters()
                                .times((kind, outcome) -> kind == RequestKind.WRITE && outcome == RequestOutcome.OK),
                        WRITE_BOUNDS_NANOS));
    }

    private void addDamages(MetricsText text) {
        text.family(
                "quorate_namespace_damages_total",
                "counter",
                "How often this node has found its replica damaged or diverged.");
        all.forEach(each -> text.value(
                Map.of("name", each.getEntry().getName()),
                open.damages(each.getEntry().getGroup())));
    }

    private static void addRequests(MetricsText text, String name, Meters meters) {
        for (RequestOutcome outcome : RequestOutcome.values()) {
            long count = meters.all().stream()
                    .flatMap(meter -> meter.commands().stream())
                    .mapToLong(command -> command.count(outcome))
                    .sum();
            if (count > 0) {
                text.value(Map.of("name", name, "outcome", outcome.word()), (double) count);
            }
        }
    }

    private void gauge(MetricsText text, String name, String help, ToDoubleFunction<NamespaceStatus> value) {
        text.family("quorate_namespace_" + name, "gauge", help);
        all.forEach(each -> text.value(Map.of("name", each.getEntry().getName()), value.applyAsDouble(each)));
    }

    private static double flag(boolean isSet) {
        return isSet ? 1 : 0;
    }
}
