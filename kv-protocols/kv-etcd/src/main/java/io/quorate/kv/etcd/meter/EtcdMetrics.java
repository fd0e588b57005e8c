package io.quorate.kv.etcd.meter;

import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.StoreCounts;
import io.quorate.kv.protocol.meter.MetricsText;
import io.quorate.kv.protocol.meter.NodeMetrics;
import io.quorate.kv.protocol.meter.RequestMeter;
import io.quorate.kv.v1.StatusReply;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The node's metrics under the names that etcd's alerts and dashboards use. A series without a true counterpart is left
 * out.
 */
public final class EtcdMetrics {

    private static final String GAUGE = "gauge";
    private static final String COUNTER = "counter";

    private static final List<Long> BOUNDS_NANOS = Stream.of(
                    1, 2, 4, 8, 16, 25, 50, 100, 140, 160, 250, 500, 1_000, 2_000, 4_000, 10_000)
            .map(TimeUnit.MILLISECONDS::toNanos)
            .toList();

    /** A metric of the node, and its name in etcd. */
    private record Alias(String name, String type, String own, double factor) {

        Alias(String name, String type, String own) {
            this(name, type, own, 1);
        }
    }

    private static final List<Alias> OF_NODE = List.of(
            new Alias("etcd_server_is_leader", GAUGE, "quorate_leading"),
            new Alias("etcd_server_proposals_committed_total", GAUGE, "quorate_decided_position"),
            new Alias("etcd_server_proposals_applied_total", GAUGE, "quorate_applied_position"),
            new Alias("process_open_fds", GAUGE, "process_files_open_files"),
            new Alias("process_max_fds", GAUGE, "process_files_max_files"),
            new Alias("process_start_time_seconds", GAUGE, "process_start_time_seconds"),
            new Alias("process_cpu_seconds_total", COUNTER, "process_cpu_time_ns_total", 1e-9));

    private static final List<Alias> TO_PEERS = List.of(
            new Alias("etcd_network_peer_sent_failures_total", COUNTER, "quorate_link_dropped_envelopes_total"),
            new Alias("etcd_network_peer_sent_bytes_total", COUNTER, "quorate_link_sent_bytes_total"));

    private static final Alias FROM_PEERS =
            new Alias("etcd_network_peer_received_bytes_total", COUNTER, "quorate_link_received_bytes_total");

    private final Supplier<StatusReply> status;
    private final RequestMeter meter;
    private final EtcdStore store;
    private final List<MethodMeter> methods;

    public EtcdMetrics(Supplier<StatusReply> status, RequestMeter meter, EtcdStore store, List<MethodMeter> methods) {
        this.status = status;
        this.meter = meter;
        this.store = store;
        this.methods = methods;
    }

    /** The page in the text format of Prometheus. */
    public CompletionStage<String> page() {
        return meter.nodeMetrics().thenApply(node -> {
            MetricsText page = new MetricsText();
            addNode(page, node);
            TO_PEERS.forEach(alias -> addPeers(page, node, alias, "To"));
            addPeers(page, node, FROM_PEERS, "From");
            addStore(page, store.counts());
            addSize(page, status.get());
            addCalls(
                    page,
                    methods.stream().filter(method -> method.started() > 0).toList());
            return page.toString();
        });
    }

    private static void addNode(MetricsText page, NodeMetrics node) {
        node.value("quorate_leader")
                .ifPresent(leader ->
                        gauge(page, "etcd_server_has_leader", "1 if the node knows a leader.", leader > 0 ? 1 : 0));
        for (Alias alias : OF_NODE) {
            node.value(alias.own()).ifPresent(value -> family(page, alias).value(Map.of(), value * alias.factor()));
        }
        page.family(
                        "etcd_server_proposals_failed_total",
                        COUNTER,
                        "Writes of all protocols that were refused, failed, or have an unknown outcome.")
                .value(Map.of(), (double) node.failedWrites());
        page.family("etcd_disk_wal_fsync_duration_seconds", "histogram", "The time to make records of the log durable.")
                .histogram(Map.of(), node.logSyncs(), BOUNDS_NANOS);
        page.family(
                        "etcd_disk_backend_commit_duration_seconds",
                        "histogram",
                        "The time to apply commands, and write them to the store.")
                .histogram(Map.of(), node.applies(), BOUNDS_NANOS);
    }

    private static MetricsText family(MetricsText page, Alias alias) {
        return page.family(alias.name(), alias.type(), "From the node's " + alias.own() + ".");
    }

    /** etcd writes the id of a member in hexadecimal. */
    private static void addPeers(MetricsText page, NodeMetrics node, Alias alias, String label) {
        family(page, alias);
        for (NodeMetrics.Sample sample : node.named(alias.own())) {
            long peer = Long.parseLong(Objects.requireNonNull(sample.labels().get("peer")));
            page.value(Map.of(label, Long.toHexString(peer)), sample.value());
        }
    }

    /** Alerts divide the size by the quota, so it has all that counts for one. */
    private void addSize(MetricsText page, StatusReply now) {
        long quota = now.getQuotaBytes();
        long bytes = quota > 0 ? now.getNamespaceBytes() : store.counts().bytes();
        String size = "The bytes of keys and values, with their history.";
        gauge(page, "etcd_mvcc_db_total_size_in_bytes", size, bytes);
        gauge(page, "etcd_mvcc_db_total_size_in_use_in_bytes", size, bytes);
        if (quota > 0) {
            gauge(page, "etcd_server_quota_backend_bytes", "The namespace's quota.", quota);
        }
    }

    private static void addStore(MetricsText page, StoreCounts counts) {
        page.family("etcd_server_leader_changes_seen_total", COUNTER, "The terms in which the node has known a leader.")
                .value(Map.of(), (double) counts.leaders());

        gauge(page, "etcd_debugging_mvcc_keys_total", "The keys.", counts.keys());
        gauge(page, "etcd_debugging_mvcc_current_revision", "The newest revision.", counts.revision());
        gauge(
                page,
                "etcd_debugging_mvcc_compact_revision",
                "The oldest revision that can be read.",
                counts.compactedRevision());
        gauge(page, "etcd_debugging_mvcc_watch_stream_total", "The streams of watches.", counts.watchStreams());
        gauge(page, "etcd_debugging_mvcc_watcher_total", "The watches.", counts.watches());
        gauge(
                page,
                "etcd_debugging_mvcc_slow_watcher_total",
                "The watches that read older events from the store.",
                counts.slowWatches());
    }

    private static void gauge(MetricsText page, String name, String help, long value) {
        page.family(name, GAUGE, help).value(Map.of(), (double) value);
    }

    private static void addCalls(MetricsText page, List<MethodMeter> used) {
        page.family("grpc_server_started_total", COUNTER, "Calls that have arrived.");
        used.forEach(method -> page.value(method.labels(), (double) method.started()));
        page.family("grpc_server_handled_total", COUNTER, "Calls that have ended.");
        for (MethodMeter method : used) {
            Map<String, String> labels = new TreeMap<>(method.labels());
            method.codes().forEach((code, count) -> {
                labels.put("grpc_code", code);
                page.value(labels, count.doubleValue());
            });
        }
        page.family(
                "grpc_server_handling_seconds",
                "histogram",
                "The time of calls that neither stream nor wait, as their clients saw it.");
        used.forEach(method -> page.histogram(method.labels(), method.times(), BOUNDS_NANOS));
    }
}
