package io.quorate.server.meter;

import io.quorate.kv.protocol.meter.Distribution;
import io.quorate.kv.protocol.meter.Durations;
import io.quorate.kv.protocol.meter.NodeMetrics;
import io.quorate.kv.protocol.meter.RequestKind;
import io.quorate.kv.protocol.meter.RequestMeter;
import io.quorate.kv.protocol.meter.RequestOutcome;
import io.quorate.kv.protocol.meter.SlowRequest;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.config.MeterConfig;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.Readers;
import io.quorate.server.thread.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/** The {@link RequestMeter} of each protocol, and the times of the node's own writing. Thread-safe. */
public final class Meters implements NodeService {

    /** The protocol of the column families, over gRPC, Thrift or any other carrier. */
    public static final String NATIVE = "native";

    private final Map<String, RequestMeter> byProtocol = new ConcurrentSkipListMap<>();
    private final Durations logSyncs;
    private final MeterConfig config;
    private final VersionedStore store;
    private final Scheduler scheduler;
    private final SlowLines lines;
    private final ApplyTimer applies;
    private final RequestMeter ofNative;
    private volatile Optional<Supplier<List<NodeMetrics.Sample>>> samples = Optional.empty();

    public Meters(NodeConfig node, VersionedStore store, Durations logSyncs, Readers readers, Scheduler scheduler) {
        this.logSyncs = logSyncs;
        this.config = MeterConfig.of(node);
        this.store = store;
        this.scheduler = scheduler;
        this.lines = new SlowLines(node.self(), scheduler::nanoTime);
        this.applies = new ApplyTimer(
                new SlowCommands(byProtocol),
                scheduler::nanoTime,
                () -> System.currentTimeMillis() + store.timeOffset().millis());
        this.ofNative = of(NATIVE);
        ofNative.setStoredKeys(new NativeKeys(store, readers.forQueries()));
    }

    /** The front ends are open by then, and can explain the calls of their programs. */
    @Override
    public Phase phase() {
        return Phase.STREAMS;
    }

    @Override
    public void start() {
        store.setObserver(applies);
    }

    /** The meter of a protocol; the first call creates it. */
    public RequestMeter of(String protocol) {
        return byProtocol.computeIfAbsent(protocol, this::create);
    }

    private RequestMeter create(String protocol) {
        RequestMeter meter = new RequestMeter(protocol, new ThisNode());
        meter.slowLog().setThresholdMicros(config.slowRequest().toNanos() / 1_000);
        return meter;
    }

    public RequestMeter ofNative() {
        return ofNative;
    }

    /** Whether the front end of a protocol has asked for a meter. */
    public boolean has(String protocol) {
        return byProtocol.containsKey(protocol);
    }

    /** The meters, ordered by protocol. */
    public List<RequestMeter> all() {
        return List.copyOf(byProtocol.values());
    }

    /** The times of some requests of all protocols and commands. */
    public Distribution times(BiPredicate<RequestKind, RequestOutcome> filter) {
        return all().stream()
                .flatMap(meter -> meter.commands().stream())
                .map(command -> command.times(filter))
                .reduce(Distribution.EMPTY, Distribution::plus);
    }

    public Distribution logSyncs() {
        return logSyncs.read();
    }

    public Distribution applies() {
        return applies.times();
    }

    /** Sets where front ends get the node's counters and gauges from. The source may block. */
    public void setSamples(Supplier<List<NodeMetrics.Sample>> source) {
        samples = Optional.of(source);
    }

    private NodeMetrics readMetrics() {
        Distribution failed = times((kind, outcome) -> kind == RequestKind.WRITE
                && (outcome == RequestOutcome.REFUSED
                        || outcome == RequestOutcome.UNKNOWN
                        || outcome == RequestOutcome.FAILED));
        return new NodeMetrics(samples.map(Supplier::get).orElse(List.of()), logSyncs(), applies(), failed.count());
    }

    private final class ThisNode implements RequestMeter.Host {

        @Override
        public boolean isApplying() {
            return applies.isApplying();
        }

        @Override
        public void onSlow(SlowRequest request) {
            lines.log(request);
        }

        @Override
        public CompletionStage<NodeMetrics> metrics() {
            return CompletableFuture.supplyAsync(Meters.this::readMetrics, scheduler::blocking);
        }
    }
}
