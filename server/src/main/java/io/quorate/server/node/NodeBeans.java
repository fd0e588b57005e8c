package io.quorate.server.node;

import io.micronaut.context.ApplicationContext;
import io.quorate.api.ConsensusError;
import io.quorate.api.Transport;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.KvStore;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.disk.DiskWatch;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.kv.StandaloneDatabase;
import io.quorate.server.repair.NodeRepair;
import java.util.function.Consumer;

/** The container in which {@link NodeFactory} creates the parts of a node. */
final class NodeBeans {

    private NodeBeans() {}

    static ApplicationContext of(NodeConfig config, NodeRepair repair) {
        return ApplicationContext.builder()
                .singletons(config, repair)
                .deduceEnvironment(false)
                .banner(false)
                .build();
    }

    /** See {@link NodeRepair#watch}. */
    static void watchFiles(ApplicationContext parts, Consumer<ConsensusError> stop) {
        parts.getBean(NodeRepair.class)
                .watch(
                        parts.getBean(SwitchableEngine.class),
                        parts.getBean(Transport.class),
                        parts.getBean(KvStore.class),
                        parts.getBean(KvDatabase.class),
                        () -> withdraw(parts),
                        stop);
    }

    /** A leader does not hand over first: meanwhile, its damaged log would count in quorums. */
    private static void withdraw(ApplicationContext parts) {
        if (parts.getBean(KvDatabase.class) instanceof ReplicatedDatabase replicated) {
            // With this error, clients try another node.
            replicated.refuse(new ConsensusError.Closed());
        }
        parts.getBean(Transport.class).close();
    }

    /** The exception that a part threw, without those of the container around it. */
    static RuntimeException rootOf(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof io.micronaut.context.exceptions.BeanContextException
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause instanceof RuntimeException unchecked
                ? unchecked
                : new IllegalStateException(cause);
    }

    /** Starts to watch the disk, so that writes are refused while it is full. */
    static void watchDisk(ApplicationContext parts, ToldAddresses addresses) {
        DiskWatch disk = parts.getBean(DiskWatch.class);
        KvDatabase database = parts.getBean(KvDatabase.class);
        if (database instanceof ReplicatedDatabase replicated) {
            SwitchableEngine engine = parts.getBean(SwitchableEngine.class);
            disk.watch(
                    engine,
                    () -> addresses.addedTo(engine.status().membership()),
                    replicated::refuseWrites);
        } else if (database instanceof StandaloneDatabase standalone) {
            disk.watch(standalone::refuseWrites);
        }
    }
}
