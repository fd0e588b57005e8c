package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.SubmitLimits;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import io.quorate.process.UnusedPorts;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which commands wait for the first timers of a group. */
class FirstTimersTest {

    private static final List<Member> MEMBERS = Member.voters("first-timers:1", "first-timers:2");

    @TempDir
    Path folder;

    @Test
    void onlyAStateMachineWithAHandlerRequiresTimers() {
        Bytes command = Bytes.utf8("hold a 0");

        assertThat(new Holds(1).requiresTimers(command)).isTrue();
        assertThat(new Holds(1) {}.requiresTimers(command)).isTrue();
        assertThat(new RemoteCounter(0).requiresTimers(command)).isFalse();
    }

    @Test
    void aRemoteClientsCommandIsRefusedBesideAReplicaWithoutAVersion() throws IOException {
        String port = "127.0.0.1:" + UnusedPorts.find(1).get(0);
        try (OpenParts parts = new OpenParts()) {
            parts.add(builder(1, new Holds(1)).clientPort(port).start());
            Holds unversioned = new Holds(0);
            Replica old = parts.add(builder(2, unversioned).start());
            join(old.typed(unversioned).submit("old"));
            RemoteGroup<String, String> remote = parts.add(RemoteClient.builder(port)
                            .timeout(Duration.ofMinutes(1))
                            .connect())
                    .typed(Codec.STRING, Codec.STRING);

            assertThatThrownBy(() -> join(remote.submit("hold a 0"))).hasMessageContaining("requires version 1");
            assertThat(join(remote.submit("old"))).isEqualTo("old");
        }
    }

    private ReplicaBuilder builder(int id, Holds state) {
        return Replica.builder(NodeId.of(id), MEMBERS, folder.resolve("node-" + id), state)
                .engine("raft")
                .transport("inmemory")
                .limits(SubmitLimits.DEFAULT.withTimeout(NodeCluster.PATIENCE));
    }
}
