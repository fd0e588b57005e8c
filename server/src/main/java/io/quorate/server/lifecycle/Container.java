package io.quorate.server.lifecycle;

import com.google.common.collect.Lists;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.exceptions.BeanContextException;
import io.quorate.server.config.NodeConfig;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The container of a node's parts, or of those of one further namespace at that node. It creates
 * the beans, starts the {@link NodeService}s by phase, and stops them in the reverse order. Then
 * Micronaut closes the remaining resources, each before those that it depends on.
 */
public final class Container implements AutoCloseable {

    /** The name of the dependency injection property that says which kind a container is. */
    static final String SCOPE = "quorate.scope";

    private static final Logger LOG = LoggerFactory.getLogger(Container.class);

    private final String name;
    private final ApplicationContext context;
    private final List<Object> borrowed;
    private final List<NodeService> services = new CopyOnWriteArrayList<>();

    private Container(
            String name, String scope, NodeConfig config, List<Object> own, List<Object> borrowed) {
        this.name = name;
        this.borrowed = borrowed;
        own.stream()
                .filter(NodeService.class::isInstance)
                .map(NodeService.class::cast)
                .forEach(this::add);
        this.context =
                ApplicationContext.builder()
                        .singletons(config, config.self())
                        .singletons(own.toArray())
                        .singletons(borrowed.toArray())
                        .properties(Map.of(Replicated.MODE, config.mode().name(), SCOPE, scope))
                        .enableDefaultPropertySources(false)
                        .deduceEnvironment(false)
                        .banner(false)
                        .build();
    }

    /**
     * @param own the parts that are created outside the container
     */
    public static Container ofNode(NodeConfig config, List<Object> own) {
        return new Container("node " + config.self(), "node", config, own, List.of());
    }

    /**
     * @param borrowed parts of the node, which this container neither starts nor stops
     */
    public static Container ofNamespace(
            String namespace, NodeConfig config, List<Object> own, List<Object> borrowed) {
        return new Container(
                "namespace " + namespace + " at node " + config.self(),
                "namespace",
                config,
                own,
                borrowed);
    }

    /** A part of the started container. The first call for a type may block. */
    public <T> T part(Class<T> type) {
        return context.getBean(type);
    }

    /**
     * Creates and starts all parts. If one fails, the others are closed.
     *
     * @throws RuntimeException as the part threw it
     */
    public <T> T start(Class<T> root) {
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
        if (!services.contains(service) && !borrowed.contains(service)) {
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
                LOG.warn("a part of {} failed to stop", name, e);
            }
        }
        services.clear();
        if (context.isRunning()) {
            context.close();
            LOG.info("{} has stopped", name);
        }
    }
}
