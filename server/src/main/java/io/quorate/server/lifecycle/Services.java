package io.quorate.server.lifecycle;

import com.google.common.collect.Lists;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of a node or a replica that must be started or closed. Services start by their phase, and within one in the
 * order in which they were added. They stop in the reverse order, and then the resources close, the newest first.
 */
public final class Services implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Services.class);

    private final String owner;
    private final List<NodeService> services = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> resources = new CopyOnWriteArrayList<>();

    /** @param owner its name, for the log */
    public Services(String owner) {
        this.owner = owner;
    }

    /** Adding a service again does nothing. */
    public <T extends NodeService> T add(T service) {
        if (!services.contains(service)) {
            services.add(service);
            services.sort(Comparator.comparing(NodeService::phase));
        }
        return service;
    }

    public <T extends AutoCloseable> T addResource(T resource) {
        resources.add(resource);
        return resource;
    }

    public void start() {
        services.forEach(NodeService::start);
    }

    /** Also stops the services that never started, since they may own a thread. */
    @Override
    public synchronized void close() {
        Lists.reverse(services).forEach(service -> closePart(service::stop));
        services.clear();
        Lists.reverse(resources).forEach(this::closePart);
        resources.clear();
    }

    private void closePart(AutoCloseable part) {
        try {
            part.close();
        } catch (Exception e) {
            LOG.warn("a part of {} failed to stop", owner, e);
        }
    }
}
