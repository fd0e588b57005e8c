package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.quorate.testing.Checkout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Servers of the last release beside those of this build. */
@Tag("slow")
@Timeout(1_800)
class UpgradeIT {

    private static final Path NEW = Checkout.root();

    @TempDir
    Path directory;

    /** A run takes minutes. So the tests share the engines and transports out, and only the soak swaps them. */
    private static Stream<Arguments> bothInSoak(Arguments first, Arguments inSoak) {
        return Boolean.getBoolean("quorate.soak") ? Stream.of(first, inSoak) : Stream.of(first);
    }

    static Stream<Arguments> servers() {
        return bothInSoak(arguments("raft", "grpc", "paxos"), arguments("paxos", "thrift", "raft"));
    }

    static Stream<Arguments> moves() {
        return bothInSoak(arguments("paxos", "thrift"), arguments("raft", "grpc"));
    }

    static Stream<Arguments> refusals() {
        return bothInSoak(arguments("raft", "grpc"), arguments("paxos", "thrift"));
    }

    @ParameterizedTest
    @MethodSource("servers")
    void releasedServersWorkBesideNewOnes(String engine, String transport, String otherEngine) throws Exception {
        Path old = Release.last().checkout();
        try (MixedCluster cluster = new MixedCluster(directory, old, engine, transport)) {
            cluster.up(old);
            cluster.addNamespace("shop", otherEngine);
            cluster.writeAt(1);

            upgrade(cluster, 3);
            exercise(cluster, 3, NEW, old);
            upgrade(cluster, 2);
            exercise(cluster, 1, old, NEW);
            upgrade(cluster, 1);

            cluster.checkAt(1);
            assertThat(cluster.done(old, "kv", "get", "key1", "--timeout=60")).contains("key1");
        }
    }

    private static void upgrade(MixedCluster cluster, int node) throws Exception {
        cluster.down("--node=" + node);
        cluster.up(NEW);
    }

    /** One node runs a build of its own, and the two others another. */
    private static void exercise(MixedCluster cluster, int single, Path ofSingle, Path ofOthers) throws Exception {
        int other = 2;
        int killed = single == 1 ? 3 : 1;

        // Without the third node, each election and each write needs both builds.
        cluster.elect(killed);
        cluster.down("--kill", "--node=" + killed);
        cluster.writeAt(single);
        cluster.elect(single);
        cluster.writeAt(other);
        cluster.elect(other);
        cluster.writeAt(single);
        cluster.up(ofOthers);
        cluster.checkAt(single);

        cluster.down("--kill", "--node=" + single);
        cluster.wipe(single);
        cluster.writeAt(other);
        cluster.done(ofSingle, "cluster", "replace", "" + single, "--wait=150", "--timeout=60");
        cluster.writeAt(single);
        cluster.checkAt(single);

        cluster.down("--node=" + single);
        cluster.writeAt(other);
        Process rebuilt = cluster.serve(ofSingle, single, "--rebuild");
        try {
            cluster.awaitOutput(rebuilt, "node " + single + " of cluster ");
            cluster.writeAt(single);
            cluster.checkAt(single);
        } finally {
            rebuilt.destroy();
            rebuilt.waitFor();
        }
        cluster.up(ofSingle);
    }

    /** Node 4 is upgraded last, and node 1 holds the way back open, each without a replica. */
    @ParameterizedTest
    @MethodSource("moves")
    void aNamespaceMovesDuringAnUpgradeAndGoesBack(String engine, String transport) throws Exception {
        Path old = Release.last().checkout();
        try (MixedCluster cluster = new MixedCluster(directory, old, engine, transport, 4)) {
            cluster.up(old);
            cluster.addNamespace("shop", engine);
            assertThat(cluster.eventually("namespace", "list", "--json")).contains("\"nodes\":[1,2,3]");
            cluster.addAt(4, "shop", "old");

            List.of(1, 2, 3).forEach(node -> cluster.down("--node=" + node));
            cluster.up(NEW);
            cluster.addAt(2, "shop", "mixed");
            cluster.eventually("cluster", "drain", "1", "--yes", "--wait=60");
            cluster.addAt(4, "shop", "moved");

            cluster.down("--node=1");
            cluster.up(NEW, Map.of("QUORATE_KV_ALLOW_DOWNGRADE", "true"));
            upgrade(cluster, 4);
            cluster.addAt(1, "shop", "new");
            cluster.writeAt(4);

            cluster.down();
            cluster.up(old);
            assertThat(cluster.addAt(1, "shop", "back")).containsOnly("old", "mixed", "moved", "new", "back");
            cluster.checkAt(4);
        }
    }

    /** The refusal of a running peer is what no record can show. */
    @ParameterizedTest
    @MethodSource("refusals")
    void aClusterOf030RefusesARollingUpgradeAndIsUpgradedAllAtOnce(String engine, String transport) throws Exception {
        Path old = Release.of("0.3.0").checkout();
        try (MixedCluster cluster = new MixedCluster(directory, old, engine, transport)) {
            cluster.up(old);
            cluster.writeAt(1);
            cluster.done(old, "cluster", "snapshot", "--timeout=60");
            cluster.writeAt(2);

            cluster.down("--node=3");
            Process early = cluster.serve(NEW, 3);
            try {
                cluster.awaitOutput(early, "runs Quorate 0.5.0 or older");
                cluster.awaitOutput(early, "stop all nodes and upgrade them together");
                cluster.writeAt(1);
            } finally {
                early.destroy();
                early.waitFor();
            }

            cluster.down();
            cluster.up(NEW);
            cluster.writeAt(3);
            cluster.checkAt(3);
            cluster.addNamespace("shop", "paxos");
            assertThat(cluster.done(old, "kv", "get", "key1", "--timeout=60")).contains("key1");
        }
    }
}
