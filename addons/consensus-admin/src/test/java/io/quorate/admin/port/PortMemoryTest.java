package io.quorate.admin.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Attributes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The requests of a connection go on after it has closed. */
class PortMemoryTest {

    private final List<Attributes> evicted = new ArrayList<>();
    private final PortMemory memory = new PortMemory(1_000, evicted::add);

    /** Connects, begins a request if it fits, and leaves. */
    private boolean leaveRunning(long bytes) {
        Attributes connection = memory.transportReady(Attributes.EMPTY);
        boolean fits = memory.hold(connection).tryAdd(bytes);
        memory.transportTerminated(connection);
        return fits;
    }

    @Test
    void newConnectionsGetNoMemoryWithoutEnd() {
        for (int i = 0; i < 3; i++) {
            assertThat(leaveRunning(1_000)).isTrue();
        }

        assertThat(leaveRunning(1_000)).isFalse();
    }

    @Test
    void nobodyIsClosedForWhatOthersHaveLeft() {
        leaveRunning(1_000);
        leaveRunning(1_000);

        assertThat(memory.hold(memory.transportReady(Attributes.EMPTY)).tryAdd(10))
                .isTrue();
        assertThat(evicted).isEmpty();
    }
}
