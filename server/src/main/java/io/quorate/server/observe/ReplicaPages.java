package io.quorate.server.observe;

import com.google.common.base.Suppliers;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.admin.page.Pages;
import io.quorate.admin.page.Reply;
import io.quorate.admin.page.Request;
import io.quorate.admin.wire.Role;
import io.quorate.api.ConsensusError;
import io.quorate.api.HostPort;
import io.quorate.server.access.Gate;
import io.quorate.server.backup.BackupValues;
import io.quorate.server.group.KvGroup;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.meter.Meters;
import io.quorate.server.top.ClusterTop;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Pages} and metrics of one replica. They are created at their first use, which must follow the replica's
 * start. Thread-safe.
 */
public final class ReplicaPages implements NodeService {
    private final NodeView view;
    private final Meters meters;
    private final Gate gate;
    private final TopPage top;
    private final Supplier<PrometheusMeterRegistry> registry =
            Suppliers.memoize(() -> new PrometheusMeterRegistry(PrometheusConfig.DEFAULT));
    private final Supplier<Metrics> newMetrics;
    private @Nullable Metrics metrics;
    private @Nullable Pages pages;
    private boolean isStopped;

    public ReplicaPages(NodeView view, KvGroup group, Meters meters, BackupValues backups, ClusterTop top, Gate gate) {
        this.view = view;
        this.meters = meters;
        this.gate = gate;
        this.top = new TopPage(group.node().config(), top, gate);
        this.newMetrics = () -> new Metrics(
                registry.get(),
                view,
                new EngineValues(group.engine(), Optional.of(group.node().transport()), backups),
                meters,
                group.lag(),
                backups);
    }

    public NodeView view() {
        return view;
    }

    public MeterRegistry registry() {
        return registry.get();
    }

    private synchronized Metrics metrics() {
        if (isStopped) {
            throw new ConsensusError.Closed().asException();
        }
        if (metrics == null) {
            metrics = newMetrics.get();
        }
        return metrics;
    }

    /**
     * The pages of this replica alone.
     *
     * @param ofNode the gate of {@code default}
     */
    public synchronized Pages own(Gate ofNode) {
        if (pages == null) {
            pages = create(request -> "", ofNode);
        }
        return pages;
    }

    /** New pages, whose metrics are followed by further ones. */
    public Pages withMetrics(Function<Request, String> further) {
        return create(further, gate);
    }

    private Pages create(Function<Request, String> further, Gate ofNode) {
        Metrics own = metrics();
        Pages created = new Pages(view, gate.guard(), ofNode.guard());
        created.add("/metrics", Role.MONITOR, request -> Reply.metrics(own.scrape() + further.apply(request)));
        created.add("/top", Role.MONITOR, top::answer);
        created.add("/login", Role.MONITOR, top::logIn);
        return created;
    }

    @Override
    public Phase phase() {
        return Phase.PAGES;
    }

    /** The front ends show metrics too, even if the node has no HTTP address. */
    @Override
    public void start() {
        meters.setSamples(() -> metrics().samples());
    }

    @Override
    public synchronized void stop() {
        isStopped = true;
        meters.setSamples(List::of);
        if (metrics != null) {
            metrics.close();
        }
    }

    /**
     * Whether a request comes from this machine, and names it. With DNS rebinding, another site can point its own name
     * here.
     */
    public static boolean isLocal(Request request) {
        // The header has no port if the client used the default port.
        String host = HostPort.findLenient(request.host()).map(HostPort::host).orElse(request.host());
        return HostPort.isLoopback(host)
                && request.caller()
                        .address()
                        .filter(InetAddress::isLoopbackAddress)
                        .isPresent();
    }
}
