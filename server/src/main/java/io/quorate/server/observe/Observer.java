package io.quorate.server.observe;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.api.EngineListener;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.v1.PastEvent;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.runtime.generation.Generation;
import io.quorate.server.access.Gate;
import io.quorate.server.thread.DaemonThreads;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches one node, and shows it over HTTP. */
public final class Observer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Observer.class);

    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final CallMeters calls = new CallMeters(registry);
    private final RecentEvents events = new RecentEvents();
    private final RecentPast past = new RecentPast(new RecentSeconds(), events);
    private final LinkLog links = new LinkLog(events::add);
    private final ScheduledExecutorService clock;
    private @Nullable ClusterWatch cluster;
    private @Nullable Metrics metrics;
    private @Nullable HttpFrontEnd http;
    private long lastTick = System.nanoTime();

    /**
     * Creates an observer, which shows nothing yet.
     *
     * @param name the name of its thread
     */
    public Observer(String name) {
        clock = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named(name));
    }

    /** {@code database}, with each call counted and timed. */
    public KvDatabase metered(KvDatabase database) {
        return calls.metered(database);
    }

    /** The listener for the events of the engine. */
    public EngineListener events() {
        return events;
    }

    /** Records that damaged files were repaired. */
    public void repaired(String what) {
        events.add(PastEvent.newBuilder().setKind("repaired").setDetail(what));
    }

    /** Records that another engine serves the node. */
    public void engineChanged(Generation generation) {
        events.add(
                PastEvent.newBuilder()
                        .setKind("engine_changed")
                        .setEpoch(generation.epochs())
                        .setPosition(generation.start())
                        .setDetail(
                                "engine "
                                        + generation.engine()
                                        + " serves, generation "
                                        + generation.number()));
    }

    /**
     * Starts to show a node.
     *
     * @param address the address at which to listen, {@code host:port}
     * @param tls the TLS of the pages; absent for none
     * @param security how this node identifies itself to other members, as their client
     * @param gate admits or refuses viewers
     * @throws IllegalStateException if the node cannot listen at the address
     */
    public void show(
            String address, Optional<KvTls> tls, NodeView view, KvSecurity security, Gate gate) {
        Metrics told = new Metrics(registry, view);
        metrics = told;
        ClusterWatch watch = new ClusterWatch(view, past, security);
        cluster = watch;
        http = new HttpFrontEnd(address, tls, new Pages(view, told, watch, past, gate));
        clock.scheduleAtFixedRate(() -> tick(view, watch), 1, 1, TimeUnit.SECONDS);
    }

    /** The address at which it listens, {@code host:port}. */
    public String address() {
        return http == null ? "" : http.address();
    }

    /** Adds the recent past of the node to a status, if the request asks for it. */
    public StatusReply.Builder addPast(StatusRequest request, StatusReply.Builder status) {
        return request.hasPastAfterMillis()
                ? status.setPast(past.after(request.getPastAfterMillis()))
                : status;
    }

    private void tick(NodeView view, ClusterWatch watch) {
        try {
            long now = System.nanoTime();
            StatusReply status = view.progress();
            links.look(status);
            past.seconds()
                    .add(
                            RecentSeconds.second(
                                    now - lastTick,
                                    calls.writes().interval(),
                                    calls.reads().interval(),
                                    status));
            lastTick = now;
            watch.closeIdle();
        } catch (RuntimeException e) {
            LOG.warn("a second of the history is lost", e);
        }
    }

    /** Stops showing. Does nothing the second time. */
    @Override
    public void close() {
        clock.shutdownNow();
        if (http != null) {
            http.close();
        }
        if (cluster != null) {
            cluster.close();
        }
        if (metrics != null) {
            metrics.close();
        }
    }
}
