package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.cli.Cli;
import io.quorate.cli.local.FolderMembers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The members of a cluster of {@code quorate up} change without an editor. */
@Tag("slow")
class ManagedNodesTest {

    @TempDir
    Path directory;

    @Test
    void aSecureClusterGrowsReplacesANodeAndShrinks() throws IOException {
        try (FolderCluster cluster =
                new FolderCluster(directory.resolve("c"), "--nodes=1", "--secure", "--resp-port=0")) {
            Path config = cluster.folder().config();
            Files.writeString(
                    config,
                    Files.readString(config)
                            .replace("[transport.grpc]\n", "[transport.grpc]\ntls_reload = \"200ms\"\n"));
            cluster.ok("up");
            // From now on the cluster adds only nodes that run.
            cluster.ok("kv", "put", "lock", "mine", "--ttl", "1h");

            FolderMembers members = new FolderMembers(cluster.folder());
            // An interrupted resize has written the table of node 2.
            members.set(NodeId.of(2), FolderMembers.Mark.JOINING);
            var second = members.addLearner(NodeId.of(2), Map.of(), "");
            assertThat(second.clientAddress("resp")).isNotEmpty();
            cluster.ok(
                    "cluster", "add", "2", "--address", second.address(), "--client-address", second.clientAddress());
            cluster.ok("cluster", "resize", "3");
            assertThat(cluster.members()).containsExactly("1 voter", "2 voter", "3 voter");
            assertThat(Files.readString(config)).doesNotContain("\nrole");

            cluster.ok("down", "--node", "1", "--kill");
            cluster.wipe(1);
            Cli up = cluster.run("up", "--json");
            assertThat(up.exit()).as(up.err()).isEqualTo(1);
            assertThat(up.json().get("nodes")).asString().doesNotContain("node=1");
            assertThat(up.err()).contains("quorate cluster replace 1 --dir");
            cluster.ok("cluster", "replace", "1");

            cluster.ok("cluster", "remove", "2");
            assertThat(cluster.ok("up").err()).contains("node 2 was removed", "there are two voters");
            assertThat(cluster.run("cluster", "add", "2").err()).contains("add node 4 instead");
            cluster.ok("cluster", "resize", "1");
            assertThat(cluster.members()).containsExactly("1 voter");
            assertThat(members.config().members()).hasSize(1);
            assertThat(cluster.folder().started()).containsExactly(NodeId.of(1));
            assertThat(cluster.ok("kv", "get", "lock").out()).contains("mine");
        }
    }

    @Test
    void twoVotersAreRefusedOnlyForANewCluster() throws IOException {
        try (FolderCluster cluster = new FolderCluster(directory.resolve("c"))) {
            Path config = cluster.folder().config();
            String three = Files.readString(config);
            Files.writeString(config, three.replace("id = 3\n", "id = 4\nrole = \"learner\"\n"));
            assertThat(check(config).out()).contains("warning: there are two voters", "no mistakes");

            Files.writeString(config, three.replaceFirst("\\[\\[cluster.members]]\nid = 3\n(.+\n)+", ""));
            assertThat(check(config).out()).contains("mistake: ", "has two voters");
            Files.createDirectories(cluster.folder().path().resolve("data/node-1/consensus"));
            assertThat(check(config).out()).contains("no mistakes");
        }
    }

    private static Cli check(Path config) {
        return Cli.run("config", "check", config.toString());
    }
}
