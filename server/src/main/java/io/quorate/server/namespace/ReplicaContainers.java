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
import io.quorate.server.thread.Readers;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.thread.ScopedScheduler;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the container of a further namespace: the parts of a whole server, on those of its node.
 */
@Singleton
@Replicated
@NodeWide
record ReplicaContainers(
        NodeConfig config, Catalog catalog, Scheduler scheduler, BeanLocator node) {

    /** The parts that all namespaces of a node share. */
    private static final List<Class<?>> SHARED =
            List.of(
                    HistoryGate.class,
                    DiskMonitor.class,
                    Readers.class,
                    PeerConnections.class,
                    ClientBudget.class,
                    NodeCredentials.class);

    Container create(Namespace namespace, NestedNode host) {
        List<Object> borrowed = new ArrayList<>(List.of(host));
        SHARED.forEach(type -> borrowed.add(node.getBean(type)));
        return Container.ofNamespace(
                namespace.getName(),
                config.forNamespace(
                        ReplicaFolder.of(config, namespace.getGroup()).path(),
                        namespace.getEngine()),
                List.of(
                        new ScopedScheduler(scheduler),
                        new NamespaceHome(namespace, catalog, node)),
                borrowed);
    }
}
