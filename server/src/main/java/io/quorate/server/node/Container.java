package io.quorate.server.node;

import com.google.common.collect.Lists;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.exceptions.BeanContextException;
import io.quorate.api.NodeId;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.disk.DiskMonitor;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.repair.NodeRepair;
import io.quorate.server.thread.ThreadScheduler;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The container of one node's parts. It creates the beans, starts the {@link NodeService}s by
 * phase, and stops them in the reverse order. Then Micronaut closes the remaining resources, each
 * before those that it depends on.
 */
final class Container implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Container.class);

    private final NodeId self;
    private final ApplicationContext context;
    private final List<NodeService> services = new CopyOnWriteArrayList<>();

    Container(NodeConfig config, NodeRepair repair, NodeParts parts) {
        this.self = config.self();
        ThreadScheduler scheduler = new ThreadScheduler();
        services.add(scheduler);
        // Created outside the container: it must check the disk before any bean opens a file.
        DiskMonitor disk = new DiskMonitor(config, scheduler);
        this.context =
                ApplicationContext.builder()
                        .singletons(config, self, repair, repair.probes(), parts, scheduler, disk)
                        .properties(Map.of(Replicated.MODE, config.mode().name()))
                        .enableDefaultPropertySources(false)
                        .deduceEnvironment(false)
                        .banner(false)
                        .build();
    }

    /**
     * Creates and starts all parts. If one fails, the others are closed.
     *
     * @throws RuntimeException as the part threw it
     */
    <T> T start(Class<T> root) {
        try {
            context.start();
            T bean = context.getBean(root);
            // Creates the services that the root bean does not depend on, and collects all
            // services.
            context.getBeansOfType(NodeService.class).forEach(this::add);
            services.forEach(NodeService::start);
            return bean;
        } catch (RuntimeException | Error e) {
            // Stop every service that was created: even one that never started may own a thread.
            context.getActiveBeanRegistrations(NodeService.class)
                    .forEach(created -> add(created.bean()));
            close();
            throw withoutWrappers(e);
        }
    }

    private void add(NodeService service) {
        if (!services.contains(service)) {
            services.add(service);
            services.sort(Comparator.comparing(NodeService::phase));
        }
    }

    private static RuntimeException withoutWrappers(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof BeanContextException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause instanceof RuntimeException unchecked
                ? unchecked
                : new IllegalStateException(cause);
    }

    @Override
    public synchronized void close() {
        for (NodeService service : Lists.reverse(services)) {
            try {
                service.stop();
            } catch (RuntimeException e) {
                LOG.warn("a part of node {} failed to stop", self, e);
            }
        }
        services.clear();
        if (context.isRunning()) {
            context.close();
            LOG.info("node {} has stopped", self);
        }
    }
}
