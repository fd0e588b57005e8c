package io.quorate.micrometer;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quorate.api.ReplicaNode;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Binds the metrics of a {@link ReplicaNode} to a registry, under names that begin with {@code quorate.node}. They
 * cover all groups together, so their number does not grow with the groups. To watch one group, add a
 * {@link ReplicaMetrics} with a tag.
 *
 * <pre>{@code
 * new ReplicaNodeMetrics(node).bindTo(registry);
 * }</pre>
 *
 * <p>Values are up to a second old, and reading them wakes no group. The meters of a new peer or a new kind of concern
 * appear once the others have been read again.
 */
public final class ReplicaNodeMetrics implements MeterBinder, AutoCloseable {

    private final ReplicaNode node;
    private final Tags tags;
    private final List<NodeMeters> bound = new CopyOnWriteArrayList<>();

    /** Creates the metrics of a node, without tags. */
    public ReplicaNodeMetrics(ReplicaNode node) {
        this(node, Tags.empty());
    }

    /** Creates the metrics with tags, which tell several nodes in one registry apart. */
    public ReplicaNodeMetrics(ReplicaNode node, Iterable<Tag> tags) {
        this.node = node;
        this.tags = Tags.of(tags);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        MeterFactory.checkLibrary();
        bound.add(new NodeMeters(registry, tags, node));
    }

    /** Removes the meters from their registries, so that another node can take their names. */
    @Override
    public void close() {
        bound.forEach(NodeMeters::close);
        bound.clear();
    }
}
