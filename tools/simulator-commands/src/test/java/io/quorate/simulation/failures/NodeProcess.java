package io.quorate.simulation.failures;

import io.quorate.api.ClusterId;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineProvider;
import io.quorate.api.EngineStatus;
import io.quorate.api.FailedCommands;
import io.quorate.api.FoundingRule;
import io.quorate.api.GroupAdmin;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.SubmitLimits;
import io.quorate.api.Transport;
import io.quorate.runtime.application.Callbacks;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.group.ApplicationGroup;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.GroupBuilder;
import io.quorate.runtime.group.OpenGroup;
import io.quorate.runtime.history.GroupSettings;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.host.BootTokens;
import io.quorate.runtime.host.ReplicaEngine;
import io.quorate.runtime.replica.HostedReplicas;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.runtime.storage.WalStorage;
import io.quorate.runtime.storage.WalStorageProvider;
import io.quorate.support.OpenParts;
import io.quorate.testkit.people.PeopleSimulation.Engine;
import io.quorate.testkit.people.ProviderOnLanes;
import io.quorate.testkit.sim.Computer;
import io.quorate.testkit.sim.ComputerProcess;
import io.quorate.testkit.sim.CrashMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** One process of a {@link Node}: a real {@link Group}, put together as for a {@code Replica}. */
final class NodeProcess extends ComputerProcess {

    private static final ClusterId CLUSTER = new ClusterId("sim");
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final EngineLimits LIMITS = new EngineLimits(4_000, 64, 1 << 20, 64, TIMEOUT);
    private static final Settings LOG = Settings.of(new WalStorageProvider(), Map.of("segment_bytes", "16384"));

    final Application application;

    private final FailureWorld world;
    private final Node node;
    private final UUID opening;
    private final OpenParts parts = new OpenParts();
    private final FeedReader feed;
    private @Nullable ApplicationGroup group;
    private @Nullable Replica replica;

    NodeProcess(FailureWorld world, Node node, int boot) {
        super(world.fleet, node, boot, node.listed);
        this.world = world;
        this.node = node;
        this.opening = new UUID(1, boot << 16 | id().value());
        this.application = new Application(world, id(), node.files);
        this.feed = new FeedReader(world, this);
    }

    void start() {
        boot(() -> {
            try {
                group = assemble();
                replica = HostedReplicas.of(new Hosted(group), application.machine(), inTasks());
            } catch (ConsensusException e) {
                world.operator.onStopped(this, e.error());
            }
        });
    }

    private ApplicationGroup assemble() {
        EngineProvider first = world.engines.get(0).provider();
        Settings settings = Settings.of(first, world.settingsOf(first.name()));
        Executor diskLane = newDiskLane();
        StoredGroup stored = parts.add(StoredGroup.open(
                context -> WalStorage.open(node.disk(), context, diskLane, opening),
                new StorageContext(CLUSTER, id(), first.name(), Path.of("sim"), LOG),
                0));
        Storage storage = stored.storage();
        HistoryStore store =
                HistoryStore.ofGroup(id(), storage, stored.enginesByLog().keySet(), false);
        HistoryGate.Setup setup =
                new HistoryGate.Setup(CLUSTER, node.listed, GroupSettings.of(first, settings), FoundingRule.ALL);
        HistoryGate gate = parts.add(HistoryGate.open(setup, store, transport(), newLanes()));
        EngineContext context = new EngineContext(
                CLUSTER,
                0,
                0,
                id(),
                gate.initialMembers(),
                gate,
                storage,
                application.machine(),
                LIMITS,
                settings,
                random().split("core").nextLong());
        Engines engines = new Engines(world.engines.stream().map(this::onLanes).toList(), world::settingsOf);
        ApplicationGroup built = parts.add(GroupBuilder.of(context, first.name(), engines)
                .lanes(name -> newLanes())
                .forApplication(SubmitLimits.DEFAULT.withTimeout(TIMEOUT))
                .clock(() -> 1_700_000_000_000L + world.fleet.now() / 1_000_000)
                .history(store::id)
                .historyIds(gate::historyIds)
                .build());
        built.start();
        gate.guard(() -> built.group().engine().status().membership(), built.group()::stopFor);
        gate.start();
        return built;
    }

    private EngineProvider onLanes(Engine engine) {
        return new ProviderOnLanes(
                engine.provider(),
                context ->
                        ReplicaEngine.onLanes(engine.simulated().spec(context).orElseThrow(), context, newLanes()));
    }

    /** The callbacks of a real replica do not run within its own tasks either. */
    private Callbacks inTasks() {
        return () -> (task, bytes) -> later(task);
    }

    private record Hosted(ApplicationGroup group) implements OpenGroup {
        @Override
        public ConsensusEngine engine() {
            return group.group().engine();
        }

        @Override
        public ReplicaSessions sessions() {
            return group.sessions();
        }

        @Override
        public Transport transport() {
            return group.group().context().transport();
        }

        @Override
        public GroupAdmin admin() {
            return group.admin();
        }

        @Override
        public Callbacks startCallbacks() {
            return Callbacks.IN_PLACE;
        }

        @Override
        public List<Concern> concerns() {
            return List.of();
        }

        @Override
        public boolean isAsleep() {
            return false;
        }

        @Override
        public boolean isJoining() {
            return false;
        }

        @Override
        public void close() {}
    }

    Replica replica() {
        return Objects.requireNonNull(replica);
    }

    Node node() {
        return node;
    }

    GroupAdmin admin() {
        return Objects.requireNonNull(group).admin();
    }

    Group group() {
        return Objects.requireNonNull(group).group();
    }

    EngineStatus status() {
        return group().engine().status();
    }

    FailedCommands failedCommands() {
        return admin().failedCommands();
    }

    /** Looks at the replica, as its application and its monitoring do. */
    void watch() {
        failedCommands()
                .lastRejected()
                .flatMap(failure -> world.history.stepIn(failure.message()))
                .ifPresent(world.history::onRejected);
        Optional<ConsensusError> failure = replica().failure();
        if (failure.isPresent()) {
            world.operator.onStopped(this, failure.get());
        } else {
            feed.follow();
        }
    }

    /** Runs a task of the application later, unless the process ends before. */
    void later(Runnable task) {
        world.fleet.after(1, () -> run(task));
    }

    String explain() {
        return "%s, with %d steps, %s"
                .formatted(group().engine().explain(), application.state().depth, failedCommands());
    }

    @Override
    public void stop() {
        boolean isHealthy = isStarted() && replica().failure().isEmpty();
        run(parts::close);
        if (!isDead()) {
            node.log("has closed");
            if (isHealthy) {
                world.operator.onClosed(this);
            }
            application.machine().close();
            end(CrashMode.KEEP_ALL);
        }
    }

    @Override
    public NodeId id() {
        return node.id();
    }

    @Override
    public boolean isStarted() {
        return group != null && !isDead();
    }

    @Override
    protected UUID bootToken() {
        return BootTokens.of(opening);
    }

    @Override
    protected Computer machineOf(Member peer) {
        return world.node(peer.id());
    }

    @Override
    protected long connectsTo(Member peer) {
        return world.node(peer.id()).boots();
    }

    @Override
    protected void onEnded(CrashMode mode) {
        node.onEnded(mode);
    }
}
