package io.quorate.runtime.replica;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusException;
import io.quorate.api.EngineLimits;
import io.quorate.api.NodeId;
import io.quorate.api.Provider;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PortChoicesTest {

    private record Named(String name, String description) implements Provider {}

    @Test
    void namesTheMissingModule() {
        PortChoices choice = new PortChoices();
        choice.choose(AdminPortProvider.ADMIN, "127.0.0.1:7200", Map.of());
        Provider part = new Named("part", "");

        assertThatThrownBy(() -> choice.open(NodeId.of(1), part, part, Path.of("data"), EngineLimits.DEFAULT))
                .isInstanceOf(ConsensusException.class)
                .hasMessageContaining("io.quorate:consensus-admin");
    }
}
