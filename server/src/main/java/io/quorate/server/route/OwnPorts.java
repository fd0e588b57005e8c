package io.quorate.server.route;

import com.google.common.collect.Sets;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.OwnPortList;
import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.namespace.PortHost;
import io.quorate.kv.protocol.namespace.SharedFrontEnd;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node listening at the own ports of all namespaces in its copy of the catalog, and reports which of them it
 * has opened.
 */
@Singleton
@Replicated
public final class OwnPorts implements NodeService, StatusPart {
    private static final Logger LOG = LoggerFactory.getLogger(OwnPorts.class);
    private static final long PERIOD_MILLIS = 1_000;

    private record SharedPort(KvFrontEnd frontEnd, FrontEndContext context) {}

    private record Binding(String namespace, long namespaceId, String protocol, String address) {}

    /** @param updateHealth tells the port's health checks whether its namespace takes writes */
    private record OpenPort(Runnable closing, Runnable updateHealth) {}

    private final NodeId self;
    private final LocalCatalog catalog;
    private final NamespaceAddresses addresses;
    private final RelayTargets targets;
    private final PeerDirectory peers;
    private final RecurringTask task;
    private final Map<String, SharedPort> byProtocol = new ConcurrentHashMap<>();

    /** Guarded by this, like {@link #isStopped}. */
    private final Map<Binding, OpenPort> open = new HashMap<>();

    private boolean isStopped;
    private volatile List<String> problems = List.of();

    OwnPorts(
            NodeId self,
            LocalCatalog catalog,
            NamespaceAddresses addresses,
            RelayTargets targets,
            PeerDirectory peers,
            Scheduler scheduler) {
        this.self = self;
        this.catalog = catalog;
        this.addresses = addresses;
        this.targets = targets;
        this.peers = peers;
        this.task = new RecurringTask(
                scheduler, PERIOD_MILLIS, () -> CompletableFuture.supplyAsync(this::follow, scheduler::blocking));
    }

    /** Registers the node's front end of a protocol, whose threads serve the own ports too. */
    public void addHost(String protocol, KvFrontEnd frontEnd, FrontEndContext context) {
        byProtocol.put(protocol, new SharedPort(frontEnd, context));
    }

    @Override
    public Phase phase() {
        return Phase.STREAMS;
    }

    @Override
    public void start() {
        catalog.onChange(() -> task.runWithin(0));
        if (catalog.known().getNamespacesCount() > 0) {
            task.runWithin(0);
        }
    }

    /** Returns the delay until the next run, which retries, and follows the members and the leaders. */
    private synchronized long follow() {
        Set<Binding> wanted = isStopped ? Set.of() : wanted();
        Set<Binding> unwanted = Sets.difference(open.keySet(), wanted).immutableCopy();
        if (!unwanted.isEmpty()) {
            // Closing waits for clients, and another namespace may take the port meanwhile.
            report(Sets.intersection(wanted, open.keySet()));
        }
        for (Binding obsolete : unwanted) {
            Objects.requireNonNull(open.remove(obsolete)).closing().run();
        }
        List<String> failures = new ArrayList<>();
        for (Binding binding : wanted) {
            try {
                open.computeIfAbsent(binding, this::bind).updateHealth().run();
            } catch (IllegalStateException | IllegalArgumentException e) {
                failures.add(String.valueOf(e.getMessage()));
            }
        }
        problems = failures;
        report(wanted);
        return wanted.isEmpty() ? RecurringTask.IDLE : PERIOD_MILLIS;
    }

    private void report(Set<Binding> tried) {
        OwnPortList.Builder list = OwnPortList.newBuilder();
        for (Binding binding : tried) {
            list.addPortsBuilder()
                    .setNamespaceId(binding.namespaceId())
                    .setProtocol(binding.protocol())
                    .setPort(HostPort.findLenient(binding.address())
                            .map(HostPort::port)
                            .orElse(0))
                    .setOpen(open.containsKey(binding));
        }
        peers.setOwnPorts(list.build());
    }

    private Set<Binding> wanted() {
        Set<Binding> wanted = new LinkedHashSet<>();
        for (Namespace namespace : catalog.known().getNamespacesList()) {
            byProtocol.forEach((protocol, shared) -> {
                if (namespace.containsPorts(protocol)) {
                    String address =
                            addresses.withPort(shared.context().address(), namespace.getPortsOrThrow(protocol), self);
                    wanted.add(new Binding(namespace.getName(), namespace.getId(), protocol, address));
                }
            });
        }
        return wanted;
    }

    /** Empty once the namespace is deleted, even if another has got its name. */
    private Optional<Namespace> entryOf(Binding binding) {
        return catalog.known(binding.namespace()).filter(entry -> entry.getId() == binding.namespaceId());
    }

    private boolean takesWrites(Binding binding) {
        return entryOf(binding)
                .filter(Namespace::getReady)
                .filter(entry -> targets.takeWrites(entry, binding.protocol()))
                .isPresent();
    }

    private OpenPort bind(Binding binding) {
        SharedPort shared = Objects.requireNonNull(byProtocol.get(binding.protocol()));
        OpenPort port;
        if (shared.frontEnd() instanceof SharedFrontEnd frontEnd) {
            port = new OpenPort(frontEnd.listen(binding.namespace(), binding.address())::close, () -> {});
        } else if (shared.frontEnd() instanceof PortHost host) {
            KvFrontEnd own = host.openPort(contextOf(binding, shared.context()));
            port = new OpenPort(own::close, () -> own.setServing(takesWrites(binding)));
        } else {
            throw new IllegalStateException("the protocol " + binding.protocol() + " has no further ports");
        }
        LOG.info(
                "node {} serves the namespace {} at {} over {}",
                self,
                binding.namespace(),
                binding.address(),
                binding.protocol());
        return port;
    }

    /** It has no node, which would be that of {@code default}. */
    private FrontEndContext contextOf(Binding binding, FrontEndContext shared) {
        return new FrontEndContext(
                binding.address(),
                shared.tls(),
                shared.certificates(),
                shared.messageBytesMax(),
                new OwnPortAdmission(binding.namespace(), () -> entryOf(binding).isPresent(), shared.admission()),
                shared.administers(),
                Optional.empty(),
                shared.budget());
    }

    /** Names no namespace, since strangers may see the status. */
    @Override
    public void addTo(StatusReply.Builder status) {
        for (String problem : problems) {
            StatusPart.concern(
                    status,
                    ConcernKind.NAMESPACES,
                    "node " + self + " cannot open a namespace's own port: " + problem,
                    "free that port, or give the namespace another; the node keeps trying",
                    "");
        }
    }

    @Override
    public synchronized void stop() {
        isStopped = true;
        follow();
    }
}
