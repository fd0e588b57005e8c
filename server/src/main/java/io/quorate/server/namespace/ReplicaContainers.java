package io.quorate.server.namespace;

import io.micronaut.context.BeanLocator;
import io.quorate.admin.v1.Namespace;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.node.NestedNode;
import io.quorate.server.catalog.Catalog;
import io.quorate.server.catalog.NamespaceHome;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.credentials.NodeCredentials;
import io.quorate.server.disk.DiskMonitor;
import io.quorate.server.lifecycle.Container;
import io.quorate.server.lifecycle.NodeWide;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.peer.PeerConnections;
import io.quorate.server.thread.LimitedExecutor;
import io.quorate.server.thread.Readers;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.thread.ScopedScheduler;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Creates the container of a further namespace: the parts of a whole server, on those of its node.
 */
@Singleton
@Replicated
@NodeWide
final class ReplicaContainers {

    /** The parts that all namespaces of a node share. */
    private static final List<Class<?>> SHARED =
            List.of(
                    HistoryGate.class,
                    DiskMonitor.class,
                    PeerConnections.class,
                    NodeCredentials.class);

    /** The most threads for the periodic tasks of all further namespaces. */
    private static final int ROUNDS_AT_ONCE = 8;

    private final NodeConfig config;
    private final Catalog catalog;
    private final Scheduler scheduler;
    private final BeanLocator node;
    private final Executor rounds;

    ReplicaContainers(NodeConfig config, Catalog catalog, Scheduler scheduler, BeanLocator node) {
        this.config = config;
        this.catalog = catalog;
        this.scheduler = scheduler;
        this.node = node;
        this.rounds = new LimitedExecutor(scheduler::blocking, ROUNDS_AT_ONCE);
    }

    NodeConfig config() {
        return config;
    }

    Catalog catalog() {
        return catalog;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    Container create(Namespace namespace, NestedNode host) {
        List<Object> borrowed = new ArrayList<>(List.of(host));
        SHARED.forEach(type -> borrowed.add(node.getBean(type)));
        return Container.ofNamespace(
                namespace.getName(),
                config.forNamespace(
                        ReplicaFolder.of(config, namespace.getGroup()).path(),
                        namespace.getEngine()),
                List.of(
                        new ScopedScheduler(scheduler, rounds),
                        node.getBean(Readers.class).ofNamespace(),
                        node.getBean(ClientBudget.class).ofNamespace(namespace.getName()),
                        new NamespaceHome(namespace, catalog, node)),
                borrowed);
    }
}
