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
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.host.EngineSpec;
import io.quorate.runtime.host.ReplicaEngine;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Engines that take each other's place in simulated worlds, and the operator who changes them. One
 * instance counts what happened in all its worlds.
 */
public final class EngineChanges {

    private static final long REST_NANOS = 400_000_000;

    /** An engine that can be simulated, with the provider that knows how its groups begin. */
    private record Kind(EngineProvider provider, Simulation<?> simulation) {}

    private final TreeMap<String, Kind> kinds = new TreeMap<>();
    private final TreeMap<String, Integer> counts = new TreeMap<>();
    private final String first;

    /** By generation, the newest membership that was confirmed in it, in the present world. */
    private final TreeMap<Integer, Membership> confirmed = new TreeMap<>();

    /**
     * @param first the name of the engine that groups begin with
     */
    public EngineChanges(String first) {
        this.first = first;
    }

    /** Adds an engine with the cores of a simulation. */
    public EngineChanges and(EngineProvider provider, Simulation<?> simulation) {
        kinds.put(provider.name(), new Kind(provider, simulation));
        return this;
    }

    /** How often each thing happened: generations begun, nodes that joined later, and so on. */
    public Map<String, Integer> counts() {
        return counts;
    }

    Optional<LogFormat> logFormat(String engine) {
        return Optional.ofNullable(kinds.get(engine)).flatMap(kind -> kind.provider().logFormat());
    }

    private void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    // ---- the engine of a node ----

    ConsensusEngine engine(SimLife<?> life, World world, EngineContext context, SimRandom random) {
        int[] made = {0};
        Map<String, EngineProvider> engines = new TreeMap<>();
        kinds.forEach(
                (name, kind) ->
                        engines.put(
                                name,
                                new Simulated<>(
                                        kind.provider(),
                                        kind.simulation(),
                                        () -> new SimLanes(life, world, random.split(made[0]++)))));
        Engines known = new Engines(engines.values(), name -> Map.of());
        SwitchableEngine engine =
                SwitchableEngine.onLanes(
                        context, first, known, new SimLanes(life, world, random.split("lanes")));
        engine.addListener(event -> heard(world, life, engine, event));
        return engine;
    }

    private void heard(World world, SimLife<?> life, SwitchableEngine engine, EngineEvent event) {
        if (event.kind() != EngineEvent.Kind.PROTOCOL || life.isDead()) {
            return;
        }
        String first = event.detail().replaceAll("[ ,:].*", "");
        count(first);
        life.say(event.detail() + " at ", event.position());
        if (first.equals("served")) {
            engine.generation().ifPresent(begun -> checkMembers(world, begun));
        }
    }

    /** A generation begins with the members that were confirmed last. */
    private void checkMembers(World world, Generation begun) {
        for (Map.Entry<Integer, Membership> before : confirmed.headMap(begun.number()).entrySet()) {
            Membership newest = before.getValue();
            boolean isLast = newest.version() == begun.versions() - 1;
            if (newest.version() >= begun.versions()
                    || (isLast && !newest.members().equals(begun.members().members()))) {
                world.fail(begun + " begins without a change that was confirmed: " + newest);
            }
        }
    }

    /** A change of members was confirmed, which was asked for in this generation. */
    void confirmed(Generation since, Membership members) {
        confirmed.merge(
                since.number(),
                members,
                (known, other) -> known.version() > other.version() ? known : other);
    }

    private static final class Simulated<M> implements EngineProvider {
        private final EngineProvider real;
        private final Simulation<M> simulation;
        private final Supplier<SimLanes> lanes;

        Simulated(EngineProvider real, Simulation<M> simulation, Supplier<SimLanes> lanes) {
            this.real = real;
            this.simulation = simulation;
            this.lanes = lanes;
        }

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
            EngineSpec<M> spec =
                    new EngineSpec<>(
                            name(),
                            capabilities(),
                            simulation.cores(),
                            simulation.codec(),
                            1 << 10,
                            simulation.options().tick());
            return ReplicaEngine.onLanes(spec, context, lanes.get());
        }

        @Override
        public Beginning beginning(long position, Membership members, Settings settings) {
            return real.beginning(position, members, Settings.defaults(real));
        }
    }

    // ---- the operator ----

    void start(World world, SimCluster<?> cluster) {
        confirmed.clear();
        SimRandom random = world.random.split("engine changes");
        rest(world, cluster, random);
    }

    private void rest(World world, SimCluster<?> cluster, SimRandom random) {
        world.timeline.after(
                random.exponential(REST_NANOS),
                () -> {
                    if (!cluster.isCalm()) {
                        change(world, cluster, random);
                        rest(world, cluster, random);
                    }
                });
    }

    private void change(World world, SimCluster<?> cluster, SimRandom random) {
        String next = new ArrayList<>(kinds.keySet()).get(random.below(kinds.size()));
        boolean goesOnWithout = random.chance(0.5);
        Set<NodeId> gone = new HashSet<>();
        List<SimLife<?>> leaders = new ArrayList<>();
        for (int i = 0; i < cluster.size(); i++) {
            SimLife<?> life = cluster.node(i).life();
            ConsensusEngine engine = life == null ? null : life.engineInUse();
            if (engine == null) {
                gone.add(cluster.node(i).id());
            } else if (engine.status().leading() && life != null) {
                leaders.add(life);
            }
        }
        if (leaders.isEmpty()) {
            return;
        }
        SimLife<?> at = leaders.get(random.below(leaders.size()));
        if (at.pausedUntil() > world.timeline.now()
                || !(at.engineInUse() instanceof SwitchableEngine engine)) {
            return;
        }
        if (cluster.options().operated() && random.chance(0.4)) {
            addAll(world, cluster, at, engine);
        }
        gone.removeIf(node -> !engine.status().membership().contains(node));
        EngineChange change = EngineChange.to(next).without(goesOnWithout ? gone : Set.of());
        at.say("is asked for engine " + next + " without " + change.without().size(), 0);
        count("asked");
        at.run(
                () ->
                        engine.changeEngine(change)
                                .whenComplete((done, failure) -> ended(world, at, failure)));
    }

    /** A member that is added at the same time was not asked whether it has the engine. */
    private void addAll(
            World world, SimCluster<?> cluster, SimLife<?> at, SwitchableEngine engine) {
        Generation since = engine.generation().orElseThrow();
        MembershipChange all =
                new MembershipChange(
                        engine.status().membership().version(), cluster.members().members());
        at.run(
                () ->
                        engine.changeMembership(all)
                                .whenComplete(
                                        (members, failure) -> {
                                            if (failure == null && !world.isBroken()) {
                                                confirmed(since, members);
                                            }
                                        }));
    }

    private void ended(World world, SimLife<?> at, @Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause == null) {
            count("changed");
        } else if (cause instanceof ConsensusException known) {
            count("failed with " + known.error().getClass().getSimpleName());
            at.say("did not change: " + known.getMessage(), 0);
        } else {
            world.fail("node " + at.id() + " failed a change with no error of its own", cause);
        }
    }
}
