package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Providers;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import io.quorate.testkit.kv.ProgramWorkload;
import io.quorate.testkit.kv.RandomProgram;
import io.quorate.testkit.sim.Metric;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimRequest;
import io.quorate.testkit.sim.SimStats;
import io.quorate.testkit.sim.SimulatedEngine;
import io.quorate.testkit.sim.Simulation;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs and deadlines in simulated worlds of every engine, under all faults. */
@Tag("slow")
class ProgramWorldsTest {

    private static final int WORLDS = WorldRange.size("quorate.sim.worlds", 9, 30);

    private static final List<String> RESP_COMMANDS = List.of(
            "incr K",
            "incrbyfloat K 0.1",
            "set K 1 px 200",
            "append K 7",
            "pexpire K 90",
            "pttl K",
            "getdel K",
            "rename K k0",
            "move K 1",
            "swapdb 0 1",
            "randomkey",
            "scan 0",
            "dbsize",
            "flushdb");

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    @Seeded
    void allReplicasHaveEqualRepliesAndStates(String engine, Seeds seeds) {
        SimStats stats = new SimStats();
        seeds.each(
                WORLDS,
                seed -> stats.add(worlds(engine, seed)
                        .running(seed % 3 != 0 ? RandomProgram::workload : ProgramWorldsTest::respWorkload)
                        .check(seed, 1)));

        assertThat(stats.get(Metric.OPS_DECIDED)).isGreaterThan(WORLDS * 10L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"result", "state"})
    void aProgramWithAMutableFieldIsFound(String where) {
        Simulation<?> simulation = worlds("raft", 1)
                .running(() ->
                        new ProgramWorkload(Programs.of(new Counting()), random -> ProgramCall.of("counting", where)));

        assertThatThrownBy(() -> simulation.check(1, 10))
                .hasMessageContaining("not deterministic")
                .hasMessageContaining("has another " + where);
    }

    private static ProgramWorkload respWorkload() {
        return new ProgramWorkload(Programs.of(new RespProgram()), random -> {
            List<Unit.Step> steps =
                    Stream.generate(() -> respCommand(random)).limit(3).toList();
            return new ProgramCall(RespProgram.NAME, List.of(Bytes.wrap(new Unit(false, List.of(), steps).encode())));
        });
    }

    private static Unit.Step respCommand(SimRandom random) {
        String line = RESP_COMMANDS.get(random.below(RESP_COMMANDS.size())).replace("K", "k" + random.below(4));
        return new Unit.Step(
                0, new Request(Stream.of(line.split(" ", -1)).map(Bytes::utf8).toList()));
    }

    private static Simulation<?> worlds(String engine, long seed) {
        return Providers.load("engine", ServiceLoader.load(SimulatedEngine.class))
                .named(engine)
                .simulation(seed, SimRequest.ANY);
    }

    private static final class Counting implements KvProgram {
        private int calls;

        @Override
        public String name() {
            return "counting";
        }

        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            Bytes count = Bytes.utf8(Integer.toString(++calls));
            context.table("t").put(Bytes.EMPTY, count);
            return arguments.get(0).toUtf8().equals("result") ? count : Bytes.EMPTY;
        }
    }
}
