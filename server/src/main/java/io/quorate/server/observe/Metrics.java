package io.quorate.server.observe;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.health.NodeHealth;
import io.quorate.kv.v1.FrontEndStatus;
import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.status.ConcernKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metrics of a node in the format of Prometheus. All values of a reply come from one status of
 * the node, as {@code /status} shows it.
 */
final class Metrics implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Metrics.class);

    private final PrometheusMeterRegistry registry;
    private final NodeView view;
    private final JvmGcMetrics collections = new JvmGcMetrics();
    private final Map<Integer, Series<?>> peers = new HashMap<>();
    private final Map<Integer, Series<?>> links = new HashMap<>();
    private final TreeSet<String> counters = new TreeSet<>();
    private Gauge info;
    private StatusReply status;
    private KvStatistics statistics;

    Metrics(PrometheusMeterRegistry registry, NodeView view) {
        this.registry = registry;
        this.view = view;
        this.status = view.status();
        this.statistics = view.statistics();
        this.info = bindInfo();
        bindProcess();
        bindNode();
        bindStore();
        Arrays.stream(ConcernKind.values()).map(ConcernKind::word).forEach(this::bindConcern);
        status.getFrontEndsList().forEach(frontEnd -> bindFrontEnd(frontEnd.getProtocol()));
        bindClocks();
    }

    private void bindClocks() {
        gauge(
                "time.seconds",
                "The cluster's time as the node estimates it, in Unix time.",
                Tags.empty(),
                () -> view.clusterMillis() / 1e3);
        gauge(
                "time.offset.seconds",
                "The sum of all corrections of the cluster's time.",
                Tags.empty(),
                () -> view.timeOffsetMillis() / 1e3);
        gauge(
                "clock.ahead.seconds",
                "How far the node's clock is ahead of the median; not a number if unknown.",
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
        status.getCountersMap().keySet().stream().filter(counters::add).forEach(this::bindCounter);
        List<Integer> others =
                status.getMembersList().stream()
                        .map(MemberStatus::getNode)
                        .filter(node -> node != status.getNode())
                        .toList();
        bindExactly(peers, others, this::bindPeer);
        bindExactly(
                links,
                status.getLinksList().stream()
                        .map(LinkStatus::getNode)
                        .filter(others::contains)
                        .toList(),
                this::bindLink);
        return registry.scrape();
    }

    /** Binds the series of the nodes that are new, and removes those of all other nodes. */
    private static void bindExactly(
            Map<Integer, Series<?>> bound, List<Integer> nodes, Function<Integer, Series<?>> bind) {
        bound.forEach(
                (node, series) -> {
                    if (!nodes.contains(node)) {
                        series.remove();
                    }
                });
        bound.keySet().retainAll(nodes);
        nodes.forEach(node -> bound.computeIfAbsent(node, bind));
    }

    private void bindProcess() {
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        collections.bindTo(registry);
        bindIfReadable(registry, "processors", ProcessorMetrics::new);
        new UptimeMetrics().bindTo(registry);
        bindIfReadable(registry, "open files", FileDescriptorMetrics::new);
    }

    /**
     * Binds optional metrics of the system. Java cannot read them under some cgroup layouts, and
     * the node then runs without them.
     */
    static void bindIfReadable(
            PrometheusMeterRegistry registry, String subject, Supplier<MeterBinder> metrics) {
        try {
            metrics.get().bindTo(registry);
        } catch (RuntimeException | InternalError e) {
            LOG.warn(
                    "there are no metrics of {}, since Java cannot read them here: {}",
                    subject,
                    e.toString());
        }
    }

    private Gauge bindInfo() {
        return gauge(
                "node.info",
                "The parts of the node; always 1.",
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
        node(
                "running",
                "1 if the node takes part.",
                s -> NodeHealth.of(s) == NodeHealth.RUNNING ? 1 : 0);
        node("leading", "1 if the node believes that it leads.", s -> s.getLeading() ? 1 : 0);
        node("leader", "The leader that the node believes in; 0 if none.", StatusReply::getLeader);
        node("epoch", "The newest epoch that the node has seen.", StatusReply::getEpoch);
        node(
                "decided.position",
                "The newest position known to be decided.",
                StatusReply::getDecided);
        node(
                "applied.position",
                "The newest position that the state contains.",
                StatusReply::getApplied);
        node(
                "snapshot.position",
                "The position of the newest snapshot; 0 if none.",
                StatusReply::getSnapshotPosition);
        node("disk.size.bytes", "The size of the disk.", StatusReply::getDiskSize);
        node("disk.free.bytes", "What the node can write to it.", StatusReply::getDiskFree);
        node("disk.full", "1 if that is too little for writes.", s -> s.getDiskFull() ? 1 : 0);
        node(
                "program.missing",
                "1 if a member lacks a program that is in use.",
                s -> s.getProgramProblem().isEmpty() ? 0 : 1);
        node(
                "voters",
                "The members that vote.",
                s -> s.getMembersList().stream().filter(MemberStatus::getVotes).count());
    }

    private void node(String name, String description, ToDoubleFunction<StatusReply> value) {
        gauge(name, description, Tags.empty(), () -> value.applyAsDouble(status));
    }

    private void bindConcern(String kind) {
        gauge(
                "concerns",
                "The problems of this kind that need a person; /status has the remedies.",
                Tags.of("kind", kind),
                () ->
                        status.getConcernsList().stream()
                                .filter(each -> each.getKind().equals(kind))
                                .count());
    }

    private void bindStore() {
        store("version", "The newest version applied.", KvStatistics::version);
        store("version.oldest", "The oldest version readable.", KvStatistics::oldestVersion);
        store("history.versions", "Versions with a history.", KvStatistics::historyVersions);
        store("history.bytes", "The bytes of old versions.", KvStatistics::historyBytes);
        store("sessions", "Sessions that are open.", KvStatistics::sessions);
        store("keys", "The approximate number of keys.", stats -> stats.size().keys());
        store("bytes", "The approximate bytes of keys and values.", stats -> stats.size().bytes());
    }

    private void store(String name, String description, ToDoubleFunction<KvStatistics> value) {
        gauge("kv." + name, description, Tags.empty(), () -> value.applyAsDouble(statistics));
    }

    private void bindFrontEnd(String protocol) {
        Tags tags = Tags.of("protocol", protocol);
        Series<FrontEndStatus> frontEnd =
                new Series<>(
                        "frontend.",
                        tags,
                        StatusReply::getFrontEndsList,
                        each -> each.getProtocol().equals(protocol));
        frontEnd.gauge(
                "connections",
                "Open connections of clients.",
                each -> each.hasConnections() ? each.getConnections() : Double.NaN);
        frontEnd.counter(
                "calls", "Calls or commands received, refused ones too.", FrontEndStatus::getCalls);
    }

    private void bindCounter(String name) {
        counter(
                "engine." + name.replace('_', '.'),
                "What the engine has done: " + name.replace('_', ' ') + ".",
                Tags.empty(),
                () -> status.getCountersOrDefault(name, 0));
    }

    private Series<?> bindPeer(int node) {
        Tags tags = Tags.of("peer", String.valueOf(node));
        Series<MemberStatus> peer =
                new Series<>(
                        "peer.", tags, StatusReply::getMembersList, each -> each.getNode() == node);
        peer.gauge(
                "lag.positions",
                "Decided positions that the peer is not known to have; only the leader knows.",
                member ->
                        member.hasMatched()
                                ? Math.max(0, status.getDecided() - member.getMatched())
                                : Double.NaN);
        peer.gauge(
                "since.contact.seconds",
                "The time since the last contact with the peer.",
                member ->
                        member.hasSinceContactMillis()
                                ? member.getSinceContactMillis() / 1e3
                                : Double.NaN);
        return peer;
    }

    private Series<?> bindLink(int node) {
        Tags tags = Tags.of("peer", String.valueOf(node));
        Series<LinkStatus> link =
                new Series<>(
                        "link.", tags, StatusReply::getLinksList, each -> each.getNode() == node);
        link.gauge("connected", "1 if the link is up.", each -> each.getConnected() ? 1 : 0);
        link.gauge(
                "round.trip.seconds",
                "The round-trip time, smoothed.",
                each -> each.getRoundTripNanos() / 1e9);
        link.gauge("queued.envelopes", "Envelopes waiting to be sent.", LinkStatus::getQueued);
        link.counter("sent.envelopes", "Envelopes sent.", LinkStatus::getSent);
        link.counter("sent.bytes", "Payload bytes sent.", LinkStatus::getSentBytes);
        link.counter("batches", "Writes to the network.", LinkStatus::getBatches);
        link.counter("wire.bytes", "Bytes sent, after compression.", LinkStatus::getWireBytes);
        link.counter("received.envelopes", "Envelopes received.", LinkStatus::getReceived);
        link.counter("received.bytes", "Payload bytes received.", LinkStatus::getReceivedBytes);
        link.counter("dropped.envelopes", "Envelopes dropped.", LinkStatus::getDropped);
        link.counter("connects", "Connections established.", LinkStatus::getConnects);
        return link;
    }

    private Gauge gauge(String name, String description, Tags tags, DoubleSupplier value) {
        return Gauge.builder("quorate." + name, value::getAsDouble)
                .description(description)
                .tags(tags)
                .register(registry);
    }

    private Meter counter(String name, String description, Tags tags, DoubleSupplier value) {
        // The registry refers weakly to the object that it samples, so that cannot be the lambda.
        return FunctionCounter.builder("quorate." + name, this, metrics -> value.getAsDouble())
                .description(description)
                .tags(tags)
                .register(registry);
    }

    /** The metrics of one element of a list in the status, such as one link. */
    private final class Series<T> {
        private final String prefix;
        private final Tags tags;
        private final Supplier<Optional<T>> element;
        private final List<Meter> meters = new ArrayList<>();

        Series(String prefix, Tags tags, Function<StatusReply, List<T>> list, Predicate<T> which) {
            this.prefix = prefix;
            this.tags = tags;
            this.element = () -> list.apply(status).stream().filter(which).findFirst();
        }

        void gauge(String name, String description, ToDoubleFunction<T> value) {
            meters.add(
                    Metrics.this.gauge(
                            prefix + name, description, tags, () -> read(value, Double.NaN)));
        }

        void counter(String name, String description, ToDoubleFunction<T> value) {
            meters.add(
                    Metrics.this.counter(prefix + name, description, tags, () -> read(value, 0)));
        }

        void remove() {
            meters.forEach(registry::remove);
        }

        private double read(ToDoubleFunction<T> value, double ifGone) {
            return element.get().map(value::applyAsDouble).orElse(ifGone);
        }
    }

    @Override
    public void close() {
        collections.close();
        registry.close();
    }
}
