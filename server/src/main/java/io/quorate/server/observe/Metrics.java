package io.quorate.server.observe;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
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
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.Function;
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
    private final TreeSet<Integer> peers = new TreeSet<>();
    private final TreeSet<Integer> links = new TreeSet<>();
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
        status.getFrontEndsList().forEach(frontEnd -> bindFrontEnd(frontEnd.getProtocol()));
        Gauge.builder("quorate.clock.ahead.seconds", this::clockAheadSeconds)
                .description("How far the node's clock is ahead of most; not a number if unknown.")
                .register(registry);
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
        status.getMembersList().stream()
                .map(MemberStatus::getNode)
                .filter(node -> node != status.getNode() && peers.add(node))
                .forEach(this::bindPeer);
        status.getLinksList().stream()
                .map(LinkStatus::getNode)
                .filter(links::add)
                .forEach(this::bindLink);
        return registry.scrape();
    }

    private void bindProcess() {
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        collections.bindTo(registry);
        bindIfReadable(registry, "processors", ProcessorMetrics::new);
        new UptimeMetrics().bindTo(registry);
        bindIfReadable(registry, "open files", FileDescriptorMetrics::new);
    }

    /** Java fails to describe the system under some layouts of cgroups; a node serves without. */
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
        return Gauge.builder("quorate.node.info", () -> 1)
                .description("The parts of the node; always 1.")
                .tags(
                        Tags.of(
                                "node", String.valueOf(status.getNode()),
                                "cluster", status.getCluster(),
                                "mode", status.getMode(),
                                "engine", status.getEngine(),
                                "transport", status.getTransport(),
                                "storage", status.getStorage(),
                                "store", status.getStore(),
                                "version", status.getVersion()))
                .register(registry);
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
                "voters",
                "The members that vote.",
                s -> s.getMembersList().stream().filter(MemberStatus::getVotes).count());
    }

    private void node(String name, String description, ToDoubleFunction<StatusReply> value) {
        Gauge.builder("quorate." + name, () -> value.applyAsDouble(status))
                .description(description)
                .register(registry);
    }

    private void bindStore() {
        store("version", "The newest version applied.", KvStatistics::version);
        store("version.oldest", "The oldest version readable.", KvStatistics::oldestVersion);
        store("history.versions", "Versions with a history.", KvStatistics::historyVersions);
        store("history.bytes", "The bytes of old versions.", KvStatistics::historyBytes);
        store("sessions", "Sessions that are open.", KvStatistics::sessions);
        store("keys", "The approximate number of keys.", kept -> kept.size().keys());
        store("bytes", "The approximate bytes of keys and values.", kept -> kept.size().bytes());
    }

    private void store(String name, String description, ToDoubleFunction<KvStatistics> value) {
        Gauge.builder("quorate.kv." + name, () -> value.applyAsDouble(statistics))
                .description(description)
                .register(registry);
    }

    private void bindFrontEnd(String protocol) {
        Gauge.builder(
                        "quorate.frontend.connections",
                        () ->
                                frontEndValue(
                                        protocol,
                                        each ->
                                                each.hasConnections()
                                                        ? each.getConnections()
                                                        : Double.NaN))
                .description("Open connections of clients.")
                .tag("protocol", protocol)
                .register(registry);
        FunctionCounter.builder(
                        "quorate.frontend.calls",
                        this,
                        metrics -> metrics.frontEndValue(protocol, FrontEndStatus::getCalls))
                .description("Calls or commands received, refused ones too.")
                .tag("protocol", protocol)
                .register(registry);
    }

    private double frontEndValue(String protocol, ToDoubleFunction<FrontEndStatus> value) {
        return status.getFrontEndsList().stream()
                .filter(each -> each.getProtocol().equals(protocol))
                .mapToDouble(value)
                .sum();
    }

    private void bindCounter(String name) {
        FunctionCounter.builder(
                        "quorate.engine." + name.replace('_', '.'),
                        this,
                        metrics -> metrics.status.getCountersOrDefault(name, 0))
                .description("What the engine has done: " + name.replace('_', ' ') + ".")
                .register(registry);
    }

    private void bindPeer(int peer) {
        peer(
                "lag.positions",
                "Decided positions that the peer is not known to have; only the" + " leader knows.",
                peer,
                member ->
                        member.hasMatched()
                                ? Math.max(0, status.getDecided() - member.getMatched())
                                : Double.NaN);
        peer(
                "since.contact.seconds",
                "The time since the last contact with the peer.",
                peer,
                member ->
                        member.hasSinceContactMillis()
                                ? member.getSinceContactMillis() / 1e3
                                : Double.NaN);
    }

    private void peer(
            String name, String description, int peer, ToDoubleFunction<MemberStatus> value) {
        Gauge.builder(
                        "quorate.peer." + name,
                        () ->
                                status.getMembersList().stream()
                                        .filter(member -> member.getNode() == peer)
                                        .findFirst()
                                        .map(value::applyAsDouble)
                                        .orElse(Double.NaN))
                .description(description)
                .tag("peer", String.valueOf(peer))
                .register(registry);
    }

    private void bindLink(int peer) {
        link("connected", "1 if the link stands.", peer, link -> link.getConnected() ? 1.0 : 0.0);
        link(
                "round.trip.seconds",
                "The round-trip time, smoothed.",
                peer,
                link -> link.getRoundTripNanos() / 1e9);
        link("queued.envelopes", "Waiting to be sent.", peer, link -> (double) link.getQueued());
        linkCounter("sent.envelopes", "Sent.", peer, LinkStatus::getSent);
        linkCounter("sent.bytes", "Payload sent.", peer, LinkStatus::getSentBytes);
        linkCounter("batches", "Writes to the network.", peer, LinkStatus::getBatches);
        linkCounter("wire.bytes", "Batches as sent.", peer, LinkStatus::getWireBytes);
        linkCounter("received.envelopes", "Received.", peer, LinkStatus::getReceived);
        linkCounter("received.bytes", "Payload received.", peer, LinkStatus::getReceivedBytes);
        linkCounter(
                "dropped.envelopes", "Envelopes that were dropped.", peer, LinkStatus::getDropped);
        linkCounter("connects", "Connections made.", peer, LinkStatus::getConnects);
    }

    private void link(
            String name, String description, int peer, Function<LinkStatus, Double> value) {
        Gauge.builder("quorate.link." + name, () -> linkValue(peer, value, Double.NaN))
                .description(description)
                .tag("peer", String.valueOf(peer))
                .register(registry);
    }

    private void linkCounter(
            String name, String description, int peer, Function<LinkStatus, Long> value) {
        FunctionCounter.builder(
                        "quorate.link." + name,
                        this,
                        metrics ->
                                metrics.linkValue(peer, link -> value.apply(link).doubleValue(), 0))
                .description(description)
                .tag("peer", String.valueOf(peer))
                .register(registry);
    }

    private double linkValue(int peer, Function<LinkStatus, Double> value, double ifGone) {
        for (LinkStatus link : status.getLinksList()) {
            if (link.getNode() == peer) {
                return value.apply(link);
            }
        }
        return ifGone;
    }

    @Override
    public void close() {
        collections.close();
        registry.close();
    }
}
