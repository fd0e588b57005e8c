package io.quorate.server.frontend;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.ProcessLimits;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Monitors the clients' resource budget: evicts stalled clients, and reports limits that are reached. */
@Singleton
final class ClientLoad implements NodeService, StatusPart {

    private static final Logger LOG = LoggerFactory.getLogger(ClientLoad.class);
    private static final long PERIOD_MILLIS = 5_000;

    /**
     * After this many consecutive checks that find requests refused for lack of memory, the node reports a concern. A
     * shorter lack is ordinary backpressure.
     */
    private static final int LASTING_PERIODS = 12;

    private final NodeConfig config;
    private final ClientBudget budget;
    private final Scheduler scheduler;
    private long refusedBefore;
    private volatile int refusingPeriods;

    ClientLoad(NodeConfig config, ClientBudget budget, Scheduler scheduler, MeterRegistry registry) {
        this.config = config;
        this.budget = budget;
        this.scheduler = scheduler;
        Gauge.builder("quorate.client.connections.limit", budget.connections()::max)
                .description("The most client connections, of all protocols together.")
                .register(registry);
        Gauge.builder("quorate.client.buffer.bytes", budget.buffers()::heldBytes)
                .description("The memory that the requests and replies of clients hold.")
                .register(registry);
        Gauge.builder("quorate.client.buffer.limit.bytes", budget.buffers()::bytesMax)
                .description("The limit of that memory.")
                .register(registry);
        FunctionCounter.builder("quorate.client.refused.connections", budget, all ->
                        (double) all.connections().refused())
                .description("Connections that arrived beyond the limit.")
                .register(registry);
        FunctionCounter.builder("quorate.client.refused.requests", budget, all ->
                        (double) all.buffers().refused())
                .description("Requests and replies that were refused for lack of memory.")
                .register(registry);
    }

    @Override
    public void start() {
        ProcessLimits process = ProcessLimits.current();
        LOG.info(
                "node {} admits {} client connections and {} MiB of their buffers, with {} files and a heap of {} MiB",
                config.self(),
                budget.connections().max(),
                budget.buffers().bytesMax() >> 20,
                process.files(),
                process.heapBytes() >> 20);
        process.shortages(config).forEach(what -> LOG.warn("node {}: {}", config.self(), what));
        scheduler.every(PERIOD_MILLIS, this::check);
    }

    private void check() {
        budget.buffers().evictStalled();
        long refused = budget.buffers().refused();
        int periods = refusingPeriods;
        refusingPeriods = refused == refusedBefore ? 0 : periods + 1;
        if (refusingPeriods == 1) {
            LOG.warn(
                    "node {} has refused {} requests, since clients held all of server.buffer_bytes_max",
                    config.self(),
                    refused - refusedBefore);
        }
        refusedBefore = refused;
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        if (budget.connections().isReached()) {
            StatusPart.concern(
                    status,
                    ConcernKind.CLIENT_LIMIT,
                    "node %s refuses new connections: it admits %d, and at most %d of one protocol"
                            .formatted(
                                    config.self(),
                                    budget.connections().max(),
                                    budget.limits().connectionsMax()),
                    "stop the clients that leak connections, or raise the node's limit of open files and server.connections_max",
                    "");
        }
        if (refusingPeriods >= LASTING_PERIODS) {
            StatusPart.concern(
                    status,
                    ConcernKind.CLIENT_LIMIT,
                    "node %s keeps refusing requests: clients hold all its %d MiB of buffers"
                            .formatted(config.self(), budget.buffers().bytesMax() >> 20),
                    "let the clients send less at once, or raise the node's memory and server.buffer_bytes_max",
                    "");
        }
    }
}
