package io.quorate.testkit.sim;

import io.quorate.api.Beginning;
import io.quorate.api.Capability;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineProvider;
import io.quorate.api.LogFormat;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.GroupBuilder;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Changes the engine of one world at random times, and checks that no change loses members. */
final class ChangingEngines implements EngineExtension {

    private static final long MEAN_INTERVAL_NANOS = 400_000_000;

    private final SimCluster cluster;
    private final World world;
    private final EngineChanges changes;
    private final SimRandom random;

    /** For each generation (the period between two engine changes), the newest membership that was confirmed in it. */
    private final TreeMap<Integer, Membership> confirmed = new TreeMap<>();

    ChangingEngines(SimCluster cluster, EngineChanges changes) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.changes = changes;
        this.random = world.random.split("engine changes");
    }

    @Override
    public boolean isChanging() {
        return true;
    }

    @Override
    public Optional<LogFormat> logFormat(String engine, LogFormat first) {
        return engine.equals(SimCluster.PROVIDER.name())
                ? Optional.of(first)
                : Optional.ofNullable(changes.kinds().get(engine))
                        .flatMap(kind -> kind.provider().logFormat());
    }

    @Override
    public String otherEngine() {
        return changes.kinds().keySet().stream()
                .filter(name -> !name.equals(changes.first()))
                .findFirst()
                .orElseThrow();
    }

    // ---- the engine of a node ----

    @Override
    public Group create(SimProcess process, EngineContext context, SimLanes unused, SimRandom ofProcess) {
        SimRandom streams = ofProcess.split("changes");
        int[] created = {0};
        Supplier<SimLanes> lanes = () -> new SimLanes(process, world, streams.split(created[0]++));
        List<EngineProvider> providers = new ArrayList<>();
        for (EngineChanges.Kind kind : changes.kinds().values()) {
            providers.add(new Simulated(kind.provider(), kind.simulation(), lanes));
        }
        Group group = GroupBuilder.of(context, changes.first(), new Engines(providers, name -> Map.of()))
                .lanes(name -> new SimLanes(process, world, streams.split(name)))
                .build();
        SwitchableEngine engine = group.switchable();
        engine.addListener(event -> onEvent(process, engine, event));
        return group;
    }

    private void onEvent(SimProcess process, SwitchableEngine engine, EngineEvent event) {
        if (process.isDead()) {
            return;
        }
        if (event.kind() == EngineEvent.Kind.PROTOCOL) {
            String firstWord = event.detail().replaceAll("[ ,:].*", "");
            changes.count(firstWord);
            process.log(event.detail() + " at ", event.position());
            if (firstWord.equals("served")) {
                engine.generation().ifPresent(this::checkMembers);
            }
        }
        cluster.nemesis().onEngineEvent(process, event);
    }

    /** Checks that a generation begins with the last membership that was confirmed before it. */
    private void checkMembers(Generation begun) {
        for (Membership newest : confirmed.headMap(begun.number()).values()) {
            boolean isLast = newest.version() == begun.versions() - 1;
            if (newest.version() >= begun.versions()
                    || (isLast && !newest.members().equals(begun.members().members()))) {
                world.fail(begun + " begins without a change that was confirmed: " + newest);
            }
        }
    }

    @Override
    public Consumer<Membership> onMembershipRequested(Group group) {
        Optional<Generation> requestedIn = group.generations().generation();
        return members -> requestedIn.ifPresent(
                generation -> confirmed.merge(generation.number(), members, ChangingEngines::newer));
    }

    private static Membership newer(Membership one, Membership other) {
        return one.version() > other.version() ? one : other;
    }

    /** An engine that runs a simulation's cores on simulated lanes, under the real provider's name. */
    private record Simulated(EngineProvider real, Simulation<?> simulation, Supplier<SimLanes> lanes)
            implements EngineProvider {

        @Override
        public String name() {
            return real.name();
        }

        @Override
        public String description() {
            return real.description();
        }

        @Override
        public Set<Capability> capabilities() {
            return EnumSet.allOf(Capability.class);
        }

        @Override
        public int protocolVersion() {
            return real.protocolVersion();
        }

        @Override
        public ConsensusEngine create(EngineContext context) {
            return simulation.engine(name(), UnaryOperator.identity(), context, lanes.get());
        }

        @Override
        public Beginning beginning(long position, Membership members, Settings settings) {
            return real.beginning(position, members, Settings.defaults(real));
        }
    }

    // ---- the operator ----

    @Override
    public void start() {
        world.timeline.after(random.exponential(MEAN_INTERVAL_NANOS), () -> {
            if (changes.isRequested() && !cluster.haveFaultsStopped()) {
                requestChange();
                start();
            }
        });
    }

    private void requestChange() {
        String next = new ArrayList<>(changes.kinds().keySet())
                .get(random.below(changes.kinds().size()));
        boolean leavesOutStopped = random.chance(0.5);
        Set<NodeId> stopped = new HashSet<>();
        List<SimProcess> leaders = new ArrayList<>();
        for (SimNode node : cluster.nodes()) {
            ConsensusEngine engine = node.engine();
            if (engine == null) {
                stopped.add(node.id());
            } else if (engine.status().leading()) {
                leaders.add(Objects.requireNonNull(node.process()));
            }
        }
        if (leaders.isEmpty()) {
            return;
        }
        SimProcess at = leaders.get(random.below(leaders.size()));
        if (at.isPaused() || at.engineInUse() == null) {
            return;
        }
        SwitchableEngine engine = at.group().switchable();
        if (cluster.options().operated() && random.chance(0.4)) {
            addAllNodes(at, engine);
        }
        stopped.removeIf(node -> !engine.status().membership().contains(node));
        EngineChange change = EngineChange.to(next).without(leavesOutStopped ? stopped : Set.of());
        at.log(
                "is asked for engine " + next + "; members left out: ",
                change.without().size());
        changes.count("asked");
        at.run(() -> engine.changeEngine(change).whenComplete((done, failure) -> onCompleted(at, failure)));
    }

    /**
     * Requests that all nodes become members, concurrently with an engine change. An engine change first checks that
     * every member can run the new engine, so this tests nodes that join after that check.
     */
    private void addAllNodes(SimProcess at, SwitchableEngine engine) {
        Consumer<Membership> onConfirmed = onMembershipRequested(at.group());
        MembershipChange all = new MembershipChange(
                engine.status().membership().version(), cluster.members().members());
        at.run(() -> engine.changeMembership(all).thenAccept(onConfirmed));
    }

    private void onCompleted(SimProcess at, @Nullable Throwable failure) {
        Throwable cause = failure == null ? null : FutureFailure.of(failure);
        if (cause == null) {
            changes.count("changed");
        } else if (cause instanceof ConsensusException known) {
            changes.count("failed with " + known.error().getClass().getSimpleName());
            at.node().log("did not change its engine: " + known.getMessage());
        } else {
            world.fail("node " + at.id() + " failed an engine change with an unexpected exception", cause);
        }
    }
}
