package io.quorate.server.namespace;

import io.micronaut.context.BeanProvider;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import io.quorate.api.Bytes;
import io.quorate.api.StateMachine;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvStore;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.node.NestedNode;
import io.quorate.server.backup.NodeBackups;
import io.quorate.server.catalog.NamespaceHome;
import io.quorate.server.clock.Clocks;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.group.GroupHome;
import io.quorate.server.group.GroupLifecycle;
import io.quorate.server.kv.HistoryRelease;
import io.quorate.server.lifecycle.InNamespace;
import io.quorate.server.node.NodeParts;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Optional;

/** Creates the store and the group of a further namespace, on the node's shared log and threads. */
@Factory
@InNamespace
final class NamespaceFactory {

    private static final Bytes BLANK =
            KvCommandCodec.encode(new KvCommand(HistoryRelease.NO_OP, Optional.empty(), 0));

    @Singleton
    GroupHome home(NamespaceHome namespace, NodeConfig config) {
        return new GroupHome(namespace.created().getGroup(), config.dataDirectory());
    }

    @Singleton
    @Bean(preDestroy = "close")
    KvStore store(NodeConfig config, NamespaceHome namespace) {
        return new NodeParts(config).openStoreBeside(namespace.node().getBean(KvStore.class));
    }

    /** The programs, and so their caches, are those of the node. */
    @Singleton
    VersionedStore versionedStore(NamespaceHome namespace, KvStore store) {
        return new VersionedStore(
                store,
                new KeptWindow(
                        namespace.created().getHistoryVersions(),
                        namespace.created().getHistoryBytes()),
                namespace.node().getBean(VersionedStore.class).programs().available());
    }

    @Singleton
    @Bean(preDestroy = "close")
    NodeBackups backups(
            NamespaceHome namespace, VersionedStore store, BeanProvider<Clocks> clocks) {
        return namespace
                .node()
                .getBean(NodeBackups.class)
                .forNamespace(namespace::entry, store, clocks);
    }

    /** The log belongs to the node. */
    @Singleton
    StoredGroup log(NestedNode node, NodeConfig config) {
        return new StoredGroup(node.storage(), config.engine(), Map.of());
    }

    @Singleton
    @Bean(preDestroy = "close")
    NestedNode.Hosted hosted(NestedNode node, GroupHome home, StateMachine machine) {
        return node.prepare(home.number(), machine, BLANK);
    }

    @Singleton
    Group group(NestedNode.Hosted hosted) {
        return hosted.group();
    }

    @Singleton
    GroupLifecycle lifecycle(NestedNode.Hosted hosted) {
        return new GroupLifecycle(hosted::start, hosted::close);
    }
}
