package io.quorate.server.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.Namespace;
import io.quorate.api.ConsensusError;
import io.quorate.server.peer.TestPeers;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaFailuresTest {

    @Test
    void aMissingFormatOrEngineIsTheNodesFaultButAFailedCommandIsNot(@TempDir Path folder) throws IOException {
        Namespace shop = Namespace.newBuilder().setName("shop").setGroup(1).build();
        ReplicaFailures failures = new ReplicaFailures(null, new TestPeers(folder).config(1), () -> 0, group -> {});

        failures.add(shop, new ConsensusError.Mismatch("format", "1", "2"));
        assertThat(failures.isUnsupported(1)).isTrue();
        failures.add(shop, new ConsensusError.ApplyFailed(7, "a bug"));
        assertThat(failures.isUnsupported(1)).isFalse();
        failures.add(shop, new ConsensusError.Invalid("this node has no engine 'own'"));
        assertThat(failures.isUnsupported(1)).isTrue();
        failures.remove(1);
        assertThat(failures.isUnsupported(1)).isFalse();
    }
}
