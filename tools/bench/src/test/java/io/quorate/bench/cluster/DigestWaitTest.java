package io.quorate.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class DigestWaitTest {

    private static Set<String> digestsAfterTwoWrites(FakeServers servers) throws Exception {
        Cluster<AuditedNode> cluster = servers.cluster();
        cluster.start();
        servers.write(1).join();
        servers.write(2).join();
        return Audit.awaitDigests(cluster);
    }

    @Test
    void digestsOfDifferentPositionsAreNotCompared() throws Exception {
        assertThat(digestsAfterTwoWrites(new FakeServers().withLaggingDigest())).containsExactly("{1, 2}");
    }

    @Test
    void differentStatesAtOnePositionAreReported() throws Exception {
        assertThat(digestsAfterTwoWrites(new FakeServers().forgetting(1))).containsExactlyInAnyOrder("{1, 2}", "{2}");
    }
}
