package io.quorate.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class MachineTest {

    @Test
    void warnsOfABusyMachine() {
        assertThat(Machine.busy(1.9, 4)).isEmpty();
        assertThat(Machine.busy(-1, 4)).isEmpty();
        assertThat(Machine.busy(11.52, 4))
                .contains("the machine is busy (load 11.5 on 4 processors): intervals will be wide");
    }

    @Test
    void knowsThisOne() {
        Machine machine = Machine.now();

        assertThat(machine.processors()).isPositive();
        assertThat(machine.heapBytesMax()).isPositive();
        assertThat(machine.java()).isNotBlank();
        assertThat(Instant.parse(machine.measuredAt())).isBefore(Instant.now());
        assertThat(machine.version()).isNotBlank();
        assertThat(machine.command()).isNotBlank();
    }
}
