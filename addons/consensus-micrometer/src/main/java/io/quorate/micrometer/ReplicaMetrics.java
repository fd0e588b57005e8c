package io.quorate.micrometer;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quorate.api.BackupStatus;
import io.quorate.api.EngineStatus;
import io.quorate.api.PeerLink;
import io.quorate.api.Replica;
import io.quorate.support.observe.Observers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Binds the metrics of a {@link Replica} to a registry, under the same names as in Quorate's server. Meters are added
 * and removed when the membership or the engine changes.
 *
 * <pre>{@code
 * new ReplicaMetrics(replica).bindTo(registry);
 * }</pre>
 */
public final class ReplicaMetrics implements MeterBinder, AutoCloseable {

    private final Replica replica;
    private final Tags tags;
    private final List<Runnable> closers = new CopyOnWriteArrayList<>();

    /** Creates the metrics of a replica, without tags. */
    public ReplicaMetrics(Replica replica) {
        this(replica, Tags.empty());
    }

    /** Creates the metrics with tags, which tell several replicas in one registry apart. */
    public ReplicaMetrics(Replica replica, Iterable<Tag> tags) {
        this.replica = replica;
        this.tags = Tags.of(tags);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        MeterFactory.checkLibrary();
        ReplicaMeters meters = new ReplicaMeters(registry, tags, new Source(replica));
        MeterFactory factory = new MeterFactory(registry, "quorate.", tags);
        ConcernMeters concerns = new ConcernMeters(factory, () -> ConcernMeters.countByKind(replica.concerns()));
        FailedCommandMeters failed = FailedCommandMeters.ofReplica(factory, replica.admin());
        List<Meter> feed = new FeedMeters(
                        factory, () -> replica.admin().feedStatus().stream().toList())
                .bind();
        closers.add(() -> feed.forEach(registry::remove));
        closers.add(CallMeters.bind(factory, Observers.of(replica))::close);
        closers.add(failed::close);
        closers.add(meters::close);
        closers.add(concerns::close);
        replica.engine().addListener(event -> meters.update());
        meters.update();
    }

    /** Removes the meters from their registries, so that another replica can take their names. */
    @Override
    public void close() {
        closers.forEach(Runnable::run);
        closers.clear();
    }

    private record Source(Replica replica) implements MeterSource {
        @Override
        public EngineStatus status() {
            return replica.engine().status();
        }

        @Override
        public Map<String, Long> counters() {
            return replica.engine().counters();
        }

        @Override
        public List<PeerLink> links() {
            return replica.links();
        }

        @Override
        public Optional<BackupStatus> backupStatus() {
            return replica.admin().backupStatus();
        }

        @Override
        public boolean isRunning() {
            return status().health() == EngineStatus.Health.RUNNING
                    && replica.failure().isEmpty();
        }
    }
}
