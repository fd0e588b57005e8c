package io.quorate.server.observe;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.protocol.FrontEndGauge;
import io.quorate.kv.protocol.meter.NodeMetrics;
import io.quorate.kv.v1.FrontEndStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.micrometer.ReplicaMeters;
import io.quorate.prometheus.ProcessMeters;
import io.quorate.server.backup.BackupValues;
import io.quorate.server.meter.Meters;
import io.quorate.server.peer.ReplicaLag;
import io.quorate.server.status.ConcernKind;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.DoubleSupplier;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The metrics of a node in the format of Prometheus. All values of a reply come from one reading of the node. */
final class Metrics implements AutoCloseable {

    private static final Pattern SAMPLE = Pattern.compile("(\\w+)(.*) (-?\\d\\S*|NaN)");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

    private final PrometheusMeterRegistry registry;
    private final NodeView view;
    private final ProcessMeters process = new ProcessMeters();
    private final EngineValues engine;
    private final ReplicaMeters replica;
    private final RequestMetrics requests;
    private Gauge info;
    private StatusReply status;
    private KvStatistics statistics;

    Metrics(
            PrometheusMeterRegistry registry,
            NodeView view,
            EngineValues engine,
            Meters meters,
            ReplicaLag lag,
            BackupValues backups) {
        this.requests = new RequestMetrics(meters);
        this.registry = registry;
        this.view = view;
        this.status = view.status();
        this.statistics = view.statistics();
        this.engine = engine;
        this.replica = new ReplicaMeters(registry, Tags.empty(), engine);
        this.info = bindInfo();
        if (status.getNamespaceName().isEmpty()) {
            process.bindTo(registry);
        }
        bindNode();
        bindStore();
        Arrays.stream(ConcernKind.values()).map(ConcernKind::word).forEach(this::bindConcern);
        status.getFrontEndsList().forEach(frontEnd -> bindFrontEnd(frontEnd.getProtocol()));
        for (FrontEndGauge own : view.frontEndGauges()) {
            gauge(own.name(), own.description(), Tags.empty(), own.value()::getAsLong);
        }
        bindClocks();
        bindLag(lag);
        bindSchedule(backups);
    }

    /** Alert rules compare the backups' ages with these. */
    private void bindSchedule(BackupValues backups) {
        gauge(
                "backup.interval.seconds",
                "The setting backup.interval; NaN without backups.",
                Tags.empty(),
                backups::intervalSeconds);
        gauge(
                "backup.log.interval.seconds",
                "The setting backup.log_interval; NaN without backups.",
                Tags.empty(),
                backups::logIntervalSeconds);
    }

    private void bindLag(ReplicaLag lag) {
        gauge(
                "learner.lag.seconds",
                "The time since this learner last had all that the leader had decided, or has started; NaN for a voter.",
                Tags.empty(),
                lag::learnerSeconds);
        gauge(
                "learner.lag.positions",
                "Positions that the leader has reported as decided, and this learner has not applied; NaN for a voter.",
                Tags.empty(),
                lag::learnerPositions);
    }

    private void bindClocks() {
        gauge(
                "time.seconds",
                "The cluster's time as the node estimates it, in Unix time.",
                Tags.empty(),
                () -> view.clusterMillis() / 1e3);
        gauge(
                "time.offset.seconds",
                "The sum of all corrections: how far the group's time is ahead of the cluster's time.",
                Tags.empty(),
                () -> view.timeOffsetMillis() / 1e3);
        gauge(
                "clock.ahead.seconds",
                "How far the node's clock is ahead of the median; NaN if unknown, as with fewer than three nodes.",
                Tags.empty(),
                this::clockAheadSeconds);
    }

    private double clockAheadSeconds() {
        OptionalLong millis = view.clockAheadMillis();
        return millis.isPresent() ? millis.getAsLong() / 1e3 : Double.NaN;
    }

    /** The present values of all metrics. */
    synchronized String scrape() {
        status = view.status();
        statistics = view.statistics();
        if (!status.getEngine().equals(info.getId().getTag("engine"))) {
            registry.remove(info);
            info = bindInfo();
        }
        engine.refresh(status);
        replica.update();
        return registry.scrape() + requests.text(status);
    }

    /** The present values, for a front end that shows them under other names. */
    List<NodeMetrics.Sample> samples() {
        return scrape().lines()
                .map(SAMPLE::matcher)
                .filter(Matcher::matches)
                .map(Metrics::sample)
                .toList();
    }

    private static NodeMetrics.Sample sample(Matcher line) {
        Map<String, String> labels = new HashMap<>();
        LABEL.matcher(line.group(2)).results().forEach(label -> labels.put(label.group(1), label.group(2)));
        return new NodeMetrics.Sample(line.group(1), labels, Double.parseDouble(line.group(3)));
    }

    private Gauge bindInfo() {
        return gauge(
                "node.info",
                "Always 1; its labels describe the node.",
                Tags.of(
                        "node", String.valueOf(status.getNode()),
                        "cluster", status.getCluster(),
                        "mode", status.getMode(),
                        "engine", status.getEngine(),
                        "transport", status.getTransport(),
                        "storage", status.getStorage(),
                        "store", status.getStore(),
                        "version", status.getVersion()),
                () -> 1);
    }

    private void bindNode() {
        node("generation", "The number of changes of engine.", StatusReply::getGeneration);
        node(
                "engine.changing",
                "1 during a change of engine.",
                s -> s.getEngineChange().isEmpty() ? 0 : 1);
        node("disk.size.bytes", "The size of the node's disk.", StatusReply::getDiskSize);
        node(
                "disk.free.bytes",
                "The free space of the node's fullest disk, including its reserve.",
                StatusReply::getDiskFree);
        node("disk.full", "1 if the disk has too little space for writes.", s -> s.getDiskFull() ? 1 : 0);
        node(
                "program.missing",
                "1 if a member lacks a program that is in use.",
                s -> s.getProgramProblem().isEmpty() ? 0 : 1);
    }

    private void node(String name, String description, ToDoubleFunction<StatusReply> value) {
        gauge(name, description, Tags.empty(), () -> value.applyAsDouble(status));
    }

    private void bindConcern(String kind) {
        gauge(
                "concerns",
                "The problems of this kind that need a person; /status has the remedies.",
                Tags.of("kind", kind),
                () -> status.getConcernsList().stream()
                        .filter(each -> each.getKind().equals(kind))
                        .count());
    }

    private void bindStore() {
        store("version", "The newest version applied.", KvStatistics::version);
        store("version.oldest", "The oldest version readable.", KvStatistics::oldestVersion);
        store("history.versions", "Versions with a history.", KvStatistics::historyVersions);
        store("history.bytes", "The bytes of old versions.", KvStatistics::historyBytes);
        store("sessions", "Sessions that are open.", KvStatistics::sessions);
        store(
                "keys",
                "The approximate number of native keys.",
                stats -> stats.size().keys());
        store(
                "bytes",
                "The approximate bytes of keys and values.",
                stats -> stats.size().bytes());
    }

    private void store(String name, String description, ToDoubleFunction<KvStatistics> value) {
        gauge("kv." + name, description, Tags.empty(), () -> value.applyAsDouble(statistics));
    }

    private void bindFrontEnd(String protocol) {
        Tags tags = Tags.of("protocol", protocol);
        gauge(
                "frontend.connections",
                "Open connections of clients.",
                tags,
                () -> frontEnd(protocol).hasConnections() ? frontEnd(protocol).getConnections() : Double.NaN);
        FunctionCounter.builder(
                        "quorate.frontend.calls",
                        this,
                        metrics -> metrics.frontEnd(protocol).getCalls())
                .description("Calls or commands received, refused ones too.")
                .tags(tags)
                .register(registry);
    }

    private FrontEndStatus frontEnd(String protocol) {
        return status.getFrontEndsList().stream()
                .filter(each -> each.getProtocol().equals(protocol))
                .findFirst()
                .orElse(FrontEndStatus.getDefaultInstance());
    }

    private Gauge gauge(String name, String description, Tags tags, DoubleSupplier value) {
        return Gauge.builder("quorate." + name, value::getAsDouble)
                .description(description)
                .tags(tags)
                .register(registry);
    }

    @Override
    public void close() {
        process.close();
        registry.close();
    }
}
