package io.quorate.simulation;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Decision;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TypedStateMachine;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimReport;
import io.quorate.testkit.sim.SimRequest;
import io.quorate.testkit.sim.Simulation;
import io.quorate.testkit.submit.StateMachineCheck;
import io.quorate.testkit.submit.SubmitWorld;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Worlds with {@code submit}: states in memory and on disk, all engines, and changes between them. */
public final class SubmitWorlds {

    /** A hash of all commands, in their order. */
    static class Chain extends TypedStateMachine<Long, Long> {
        long hash;

        Chain() {
            super(Codec.LONG, Codec.LONG);
        }

        @Override
        protected Long execute(Long command) {
            hash = 31 * hash + command;
            return hash;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeLong(hash);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            hash = in.readLong();
        }
    }

    /** The same, storing the rows of sessions itself. */
    static class DurableChain implements DurableStateMachine {
        private final Map<Bytes, Bytes> rows = new TreeMap<>();
        long hash;
        private long position;

        @Override
        public Bytes execute(Decision decision) {
            hash = 31 * hash + Codec.LONG.decode(decision.command());
            return Codec.LONG.encode(hash);
        }

        @Override
        public void commit(long newPosition, Map<Bytes, Optional<Bytes>> sessionRows) {
            sessionRows.forEach((key, value) -> rows.compute(key, (same, old) -> value.orElse(null)));
            position = newPosition;
        }

        @Override
        public Map<Bytes, Bytes> sessionRows() {
            return rows;
        }

        @Override
        public long lastApplied() {
            return position;
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            return new Copy(position, hash, new TreeMap<>(rows));
        }

        @Override
        public void restore(long restored, InputStream snapshot) throws IOException {
            DataInputStream in = new DataInputStream(snapshot);
            hash = in.readLong();
            rows.clear();
            for (int left = in.readInt(); left > 0; left--) {
                rows.put(Bytes.wrap(in.readNBytes(in.readInt())), Bytes.wrap(in.readNBytes(in.readInt())));
            }
            position = restored;
        }

        @Override
        public void close() {}
    }

    private record Copy(long position, long hash, Map<Bytes, Bytes> rows) implements StateSnapshot {
        @Override
        public void writeTo(OutputStream snapshot) throws IOException {
            DataOutputStream out = new DataOutputStream(snapshot);
            out.writeLong(hash);
            out.writeInt(rows.size());
            for (Map.Entry<Bytes, Bytes> row : rows.entrySet()) {
                for (Bytes part : List.of(row.getKey(), row.getValue())) {
                    out.writeInt(part.size());
                    part.writeTo(out);
                }
            }
        }

        @Override
        public void close() {}
    }

    /** The outcome of one world, the number of results that its clients received, and what its feeds have met. */
    record Run(SimReport report, int results, Set<String> feedCases) {}

    private SubmitWorlds() {}

    /** Runs a world, and returns the rule that it breaks. */
    public static Optional<String> brokenRule(long seed) {
        return run(seed).report.failure();
    }

    static Simulation<?> simulation(long seed, SimRandom random) {
        return random.chance(0.25)
                ? EngineChangeWorlds.of(seed, EngineChangeWorlds.changes(seed))
                : EngineChangeWorlds.first(seed).simulation(seed, SimRequest.ANY);
    }

    static Run run(long seed) {
        return run(seed, world -> {});
    }

    static Run run(long seed, Consumer<SubmitWorld> setUp) {
        SimRandom random = new SimRandom(seed).split("kind");
        StateMachineCheck<?> check = random.chance(0.5)
                ? StateMachineCheck.of(Chain::new, Random::nextLong)
                : StateMachineCheck.ofBytes(DurableChain::new, drawn -> Codec.LONG.encode(drawn.nextLong()))
                        .comparing(chain -> chain.hash);
        Simulation<?> simulation = simulation(seed, random);
        try (SubmitWorld world = check.world(seed)) {
            setUp.accept(world);
            return new Run(simulation.running(() -> world).run(seed), world.results(), world.feedCases());
        }
    }
}
