package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.admin.v1.BackupPart;
import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.kv.KvChange;
import io.quorate.kv.client.ClusterEngine;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.client.KvSession;
import io.quorate.kv.client.KvTransaction;
import io.quorate.kv.client.KvWatch;
import io.quorate.kv.v1.StatusReply;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster changes its engine, and everything around the engine goes on. */
@Tag("slow")
class SwitchEngineTest {

    private static final String MAIN = "default";
    private static final Bytes KEY = Bytes.utf8("key");
    private static final String[] ON_DISK = {"consensus.storage=wal", "kv.store=rocksdb"};

    @TempDir
    Path directory;

    private TestNodes nodes;
    private KvClient client;
    private KvAdmin admin;

    private void start(int count, String... sets) throws IOException {
        List<String> all = new ArrayList<>(List.of("consensus.engine=raft", "server.admin=local"));
        all.addAll(List.of(sets));
        nodes = TestNodes.replicated(directory, count, all.toArray(String[]::new));
        KvClientConfig config = new KvClientConfig(
                IntStream.rangeClosed(1, count).mapToObj(nodes::address).toList(), Duration.ofSeconds(30), true);
        client = KvClient.create(config);
        admin = KvAdmin.create(config);
    }

    @AfterEach
    void close() {
        client.close();
        admin.close();
        nodes.close();
    }

    @Test
    void sessionsTransactionsAndWatchesGoOn() throws Exception {
        start(3);
        try (KvSession session = client.session();
                KvWatch watch = client.watch(MAIN, KEY).join()) {
            long before = session.put(MAIN, KEY, Bytes.utf8("before")).join();
            KvTransaction open = client.transaction();
            open.get(MAIN, KEY).join();

            ClusterEngine paxos = switchTo("paxos");

            open.put(MAIN, KEY, Bytes.utf8("across"));
            long across = open.commit().join();
            long after = session.put(MAIN, KEY, Bytes.utf8("after")).join();
            assertThat(paxos.start()).isStrictlyBetween(before, across);
            assertThat(List.of(watch.next(), watch.next(), watch.next()))
                    .extracting(KvChange::version)
                    .containsExactly(before, across, after);
            awaitSameState(1, 2, 3);
        }
    }

    @Test
    void idleClusterChangesAgainAndAgain() throws IOException {
        start(3, "consensus.engine=mock");

        switchTo("paxos");
        switchTo("raft");
        switchTo("paxos");
        assertThat(switchTo("paxos").generation()).as("nothing to do").isEqualTo(3);
        admin.changeEngine("paxos", Map.of("quorum", "simple:3,2"), Set.of());

        awaitGeneration(4, 1, 2, 3);
        assertThat(status(2).getQuorum()).isEqualTo("simple:3,2");
    }

    @Test
    void refusalsNameTheReasonAndChangeNothing() throws IOException {
        start(3);
        int odd = nodes.follower();
        nodes.stop(odd);
        nodes.start(odd, "consensus.paxos.quorum=simple:3,2");

        refused("paxos", Map.of(), Set.of(), "node " + odd + " has other settings");
        refused("zab", Map.of(), Set.of(), "has no engine 'zab'");
        refused("mock", Map.of(), Set.of(), "cannot take over");
        refused("paxos", Map.of("quorum", "simple:1,1"), Set.of(), "quorum");
        refused("paxos", Map.of("colour", "red"), Set.of(), "no setting 'colour'");
        refused("paxos", Map.of("priority", "0"), Set.of(), "its own priority");
        refused("paxos", Map.of(), Set.of(NodeId.of(9)), "node 9 is not a member");
    }

    private void refused(String engine, Map<String, String> settings, Set<NodeId> without, String why) {
        assertThatThrownBy(() -> admin.changeEngine(engine, settings, without))
                .isInstanceOf(KvClientException.class)
                .hasMessageContaining(why);
        put("still served");
        assertThat(admin.engine().generation()).isZero();
    }

    @Test
    void nodeThatMissedThreeChangesCatchesUpWhateverItsConfigNames() throws IOException {
        start(3, ON_DISK);
        put("before");
        int late = nodes.follower();
        nodes.stop(late);
        for (String engine : List.of("paxos", "raft", "paxos")) {
            put(engine);
            admin.changeEngine(engine, Map.of(), Set.of(NodeId.of(late)));
        }

        nodes.start(late, "consensus.engine=paxos");

        awaitGeneration(3, 1, 2, 3);
        awaitSameState(1, 2, 3);
    }

    @Test
    void newNodeJoinsWithTheNewEngineInItsConfigAndStaysALearner() throws IOException {
        start(3);
        put("before");
        switchTo("paxos");
        Member fourth = new Member(
                NodeId.of(4), directory.getFileName() + "-4", "localhost:" + TestNodes.freePort(), Member.Role.LEARNER);
        Files.writeString(
                nodes.file(), """
                [[cluster.members]]
                id = 4
                address = "%s"
                client_address = "%s"
                role = "learner"
                """.formatted(fourth.address(), fourth.clientAddress()), StandardOpenOption.APPEND);

        nodes.start(4, "consensus.engine=paxos");
        admin.add(fourth, OptionalLong.empty());
        awaitGeneration(1, 4);
        switchTo("raft");

        awaitGeneration(2, 1, 2, 3, 4);
        awaitSameState(1, 4);
        assertThat(admin.members().membership().member(fourth.id())).contains(fourth);
    }

    @Test
    void changeThatWouldLeaveNoQuorumIsRefused() throws IOException {
        start(3);
        int gone = nodes.follower();
        nodes.stop(gone);

        refused("paxos", Map.of("quorum", "simple:3,2"), Set.of(NodeId.of(gone)), "too few for quorum 'simple:3,2'");
    }

    @Test
    void absentLearnerIsNotNeededAndAnAbsentVoterGetsTheAgreedQuorum() throws IOException {
        start(3);
        admin.add(new Member(NodeId.of(4), "nowhere", "", Member.Role.LEARNER), OptionalLong.empty());
        int late = nodes.follower();
        nodes.stop(late);

        ClusterEngine paxos = admin.changeEngine("paxos", Map.of(), Set.of(NodeId.of(late), NodeId.of(4)));
        put("served by two of four");
        nodes.start(late, "consensus.paxos.quorum=grid:2x2");

        awaitGeneration(1, late);
        assertThat(paxos.settings()).containsEntry("quorum", "majority");
        assertThat(status(late).getQuorum()).isEqualTo("majority");
    }

    @Test
    void ownSettingWinsOverOneThatWouldCarryOver() throws IOException {
        start(1, "consensus.raft.lease_reads=true", "consensus.paxos.lease_reads=false");

        switchTo("paxos");

        assertThatThrownBy(() -> client.get(MAIN, KEY, ReadMode.LEASE).join()).hasMessageContaining("paxos");
    }

    @Test
    void prioritiesAndLeasesCarryOver() throws IOException {
        start(3, "consensus.raft.priority=1", "consensus.raft.lease_reads=true");
        int never = nodes.follower();
        nodes.stop(never);
        nodes.start(never, "consensus.raft.priority=0");
        put("value");

        switchTo("paxos");
        awaitGeneration(1, 1, 2, 3);

        assertThat(client.get(MAIN, KEY, ReadMode.LEASE).join()).contains(Bytes.utf8("value"));
        assertThatThrownBy(() -> admin.transferLeadership(Optional.of(NodeId.of(never))))
                .hasMessageContaining("priority");
    }

    @Test
    void backupIsWholeBeforeTheNewEngineHasDecidedAnything() throws IOException {
        // This node never leads under Multi-Paxos, so the change cannot be completed.
        start(1, "consensus.paxos.priority=0");
        long version = put("saved");
        switchTo("paxos");
        List<BackupPart> parts = new ArrayList<>();

        admin.backup(nodes.address(1), true, parts::add);

        byte[] state = parts.stream()
                .map(BackupPart::getState)
                .reduce(ByteString.EMPTY, ByteString::concat)
                .toByteArray();
        CRC32C crc = new CRC32C();
        crc.update(state);
        assertThat(status(1).getEngineChange()).isEqualTo("completing");
        assertThat(parts.get(0).getHeader().getPosition()).isGreaterThanOrEqualTo(version);
        assertThat(state)
                .hasSize((int) parts.get(0).getHeader().getSize())
                .asString(StandardCharsets.ISO_8859_1)
                .contains("saved");
        assertThat(parts.get(parts.size() - 1).getEnd().getCrc32C()).isEqualTo((int) crc.getValue());
    }

    @Test
    void nodeIsRebuiltAfterAChange() throws IOException {
        start(3, ON_DISK);
        put("before");
        switchTo("paxos");
        awaitGeneration(1, 1, 2, 3);
        int rebuilt = nodes.follower();
        nodes.stop(rebuilt);
        put("after");

        Node.rebuild(nodes.config(rebuilt));
        nodes.start(rebuilt);

        put("at last");
        awaitSameState(1, 2, 3);
        assertThat(status(rebuilt).getEngine()).isEqualTo("paxos");
        assertThat(status(rebuilt).getConfiguredEngine()).isEqualTo("raft");
    }

    @Test
    void metricsNameTheEngineThatServes() throws IOException {
        start(1, "http.listen=localhost:0");

        switchTo("paxos");

        URI metrics = URI.create("http://" + nodes.node(1).httpAddress().orElseThrow() + "/metrics");
        try (InputStream in = metrics.toURL().openStream()) {
            assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .contains("quorate_generation 1", "engine=\"paxos\"")
                    .doesNotContain("engine=\"raft\"");
        }
    }

    private ClusterEngine switchTo(String engine) {
        return admin.changeEngine(engine, Map.of(), Set.of());
    }

    private long put(String value) {
        return client.put(MAIN, KEY, Bytes.utf8(value)).join();
    }

    private void awaitGeneration(int generation, int... ids) {
        TestNodes.await(() -> IntStream.of(ids)
                .mapToObj(this::status)
                .allMatch(node -> node.getGeneration() == generation
                        && node.getEngineChange().isEmpty()));
    }

    private void awaitSameState(int... ids) {
        TestNodes.await(() -> IntStream.of(ids)
                        .mapToObj(id -> status(id, true).getDigest())
                        .distinct()
                        .count()
                == 1);
    }

    private StatusReply status(int id) {
        return status(id, false);
    }

    private StatusReply status(int id, boolean digest) {
        try (KvClient one = KvClient.create(TestNodes.patient(List.of(nodes.address(id))))) {
            return one.status(digest).join();
        }
    }
}
