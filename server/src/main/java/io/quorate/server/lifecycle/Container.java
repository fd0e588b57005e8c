package io.quorate.server.lifecycle;

import io.micronaut.context.ApplicationContext;
import io.micronaut.context.BeanLocator;
import io.micronaut.context.exceptions.BeanContextException;
import io.quorate.server.config.NodeConfig;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the parts that a node has once, as Micronaut beans, and starts them with its {@link Services}. After those
 * have stopped, Micronaut closes the remaining resources, each before those that it depends on.
 */
public final class Container implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Container.class);

    private final String name;
    private final Services services;
    private final ApplicationContext context;

    /** @param given the parts that are created outside the container */
    public Container(NodeConfig config, List<Object> given) {
        this.name = "node " + config.self();
        this.services = new Services(name);
        given.stream()
                .filter(NodeService.class::isInstance)
                .map(NodeService.class::cast)
                .forEach(services::add);
        this.context = ApplicationContext.builder()
                .singletons(config, config.self(), services)
                .singletons(given.toArray())
                .properties(Map.of(Replicated.MODE, config.mode().name()))
                .enableDefaultPropertySources(false)
                .deduceEnvironment(false)
                .banner(false)
                .build();
    }

    /** For tests. A part gets the others through its constructor. */
    public BeanLocator beans() {
        return context;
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
            context.getBeansOfType(NodeService.class).forEach(services::add);
            services.start();
            return bean;
        } catch (RuntimeException | Error e) {
            context.getActiveBeanRegistrations(NodeService.class).forEach(created -> services.add(created.bean()));
            close();
            throw withoutWrappers(e);
        }
    }

    private static RuntimeException withoutWrappers(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof BeanContextException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(cause);
    }

    @Override
    public synchronized void close() {
        services.close();
        if (context.isRunning()) {
            context.close();
            LOG.info("{} has stopped", name);
        }
    }
}
