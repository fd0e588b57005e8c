package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.kv.KvStore;
import io.quorate.testkit.kv.ProgramWorkload;
import io.quorate.testkit.kv.RandomProgram;
import io.quorate.testkit.sim.SimRandom;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramTablesTest {

    @TempDir
    Path scratch = Path.of("");

    @Test
    void programsGetTheSameRepliesAndStateAsInMemoryAcrossRestarts() throws IOException {
        ProgramWorkload workload = RandomProgram.workload();
        KvStore memory = Stores.openInMemory();
        StateMachine reference = workload.machineOn(memory);
        SimRandom random = new SimRandom(1);
        for (int life = 0; life < 3; life++) {
            try (KvStore store = Stores.open(scratch.resolve("store"), false, Map.of())) {
                StateMachine machine = workload.machineOn(store);
                for (int batch = 0; batch < 20; batch++) {
                    List<Decision> decisions = new ArrayList<>();
                    List<Bytes> expected = new ArrayList<>();
                    for (int i = 0; i <= batch; i++) {
                        long position = reference.lastApplied() + 1;
                        decisions.add(new Decision(position, 1, workload.command(random, 20 * position)));
                        expected.addAll(reference.apply(decisions.subList(i, i + 1)));
                        assertThat(workload.decided(decisions.get(i).command(), expected.get(i)))
                                .isEmpty();
                    }

                    assertThat(machine.apply(decisions)).isEqualTo(expected);
                    assertThat(store.digest()).isEqualTo(memory.digest());
                }
            }
        }
    }
}
