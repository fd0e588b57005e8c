package com.example.program;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.Programs;
import io.quorate.testkit.kv.ProgramDriver;
import io.quorate.testkit.kv.ProgramWorkload;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimRequest;
import io.quorate.testkit.sim.SimulatedEngine;
import java.time.Duration;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

class RateLimitTest {

    @Test
    void aUserIsDeniedUntilTheWindowEnds() {
        ProgramDriver driver = new ProgramDriver(Programs.onClassPath());
        ProgramCall call = ProgramCall.of("rate-limit", "alice", "1", "60000");

        assertEquals("allowed", driver.call(call).toUtf8());
        assertEquals("denied", driver.call(call).toUtf8());
        driver.pass(Duration.ofMinutes(1));
        assertEquals("allowed", driver.call(call).toUtf8());
    }

    @Test
    void replicasAgreeUnderAllFaults() {
        SimulatedEngine raft = ServiceLoader.load(SimulatedEngine.class).findFirst().orElseThrow();
        raft.simulation(1, SimRequest.ANY)
                .running(() -> new ProgramWorkload(Programs.onClassPath(), this::anyCall))
                .check(1, 5);
    }

    private ProgramCall anyCall(SimRandom random) {
        return ProgramCall.of("rate-limit", "user-" + random.below(3), "2", "300");
    }
}
