package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.FeedPlace;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Positioned;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteClientBuilder;
import io.quorate.client.RemoteGroup;
import io.quorate.process.UnusedPorts;
import io.quorate.runtime.restore.Backups;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A remote client whose addresses change hands between groups of one replica. */
@Tag("slow")
@Timeout(120)
class RemoteClusterTest {

    private static final Duration PATIENT = Duration.ofSeconds(60);

    /** For a client that must give up. It includes the first connection on a busy machine. */
    private static final Duration BRIEF = Duration.ofSeconds(8);

    private final OpenParts parts = new OpenParts();
    private final List<String> addresses = new ArrayList<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void findPorts() throws IOException {
        UnusedPorts.find(4).forEach(port -> addresses.add("127.0.0.1:" + port));
    }

    @AfterEach
    void closeAll() {
        parts.close();
    }

    private Replica start(String data, String cluster, int port, Map<String, String> settings)
            throws InterruptedException {
        String peerPort = addresses.get(data.equals("other") ? 2 : 3);
        Replica replica = parts.add(Replica.builder(
                        NodeId.of(1), Member.voters(peerPort), folder.resolve(data), new RemoteCounter(64 << 10))
                .cluster(cluster)
                .engine("raft")
                .transport("thrift")
                .clientPort(addresses.get(port), settings)
                .start());
        replica.awaitLeader(PATIENT);
        return replica;
    }

    private static String token(String owner) {
        return "web." + owner.repeat(43).substring(0, 43);
    }

    private Map<String, String> users(String owner) throws IOException, NoSuchAlgorithmException {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(token(owner).getBytes(StandardCharsets.UTF_8));
        Path file = folder.resolve(owner + ".users");
        Files.writeString(file, "web write token sha256:" + HexFormat.of().formatHex(hash) + "\n");
        return Map.of("users", file.toString());
    }

    private RemoteClientBuilder builder() {
        return RemoteClient.builder(addresses.subList(0, 2)).timeout(PATIENT);
    }

    private RemoteClientBuilder atFirst() {
        return RemoteClient.builder(addresses.subList(0, 1));
    }

    private RemoteGroup<String, Long> connect(RemoteClientBuilder builder) {
        return parts.add(builder.connect()).typed(Codec.STRING, Codec.LONG);
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void passesOverANamesakeThatHasTakenItsAddress(boolean hasTokens) throws Exception {
        Map<String, String> settings = hasTokens ? users("own") : Map.of();
        Replica own = start("own", "quorate", 0, settings);
        RemoteGroup<String, Long> group = connect(hasTokens ? builder().token(token("own")) : builder());
        FeedReader<String, Long> reader = FeedReader.of(group.feed(FeedPlace.START));
        reader.upTo(join(group.submitWithPosition("a")).position());

        own.close();
        start("other", "quorate", 0, hasTokens ? users("other") : Map.of());
        start("own", "quorate", 1, settings);

        Positioned<Long> second = join(group.submitWithPosition("b"));
        assertThat(second.value()).isEqualTo(2);
        assertThat(join(group.queryAt(second.position(), RemoteCounter.COUNT, null))
                        .value())
                .isEqualTo(2);
        assertThat(reader.upTo(second.position())).containsExactly("a=1", "b=2");
    }

    @Test
    void findsItsClusterByNameAndNamesAnother() throws Exception {
        start("other", "staging", 0, Map.of());
        RemoteGroup<String, Long> lost = connect(builder().cluster("shop").timeout(BRIEF));
        assertThatThrownBy(() -> join(lost.submit("a")))
                .hasStackTraceContaining(addresses.get(0) + " belongs to cluster staging");

        start("own", "shop", 1, Map.of());

        assertThat(join(connect(builder().cluster("shop")).submit("a"))).isEqualTo(1);
        assertThat(join(connect(builder().cluster("staging")).submit("a"))).isEqualTo(1);
    }

    private ReplicaNode startNode(String data, int port) throws InterruptedException {
        List<Member> members = Member.voters(addresses.get(data.equals("other") ? 2 : 3));
        ReplicaNode node = parts.add(ReplicaNode.builder(NodeId.of(1), members, folder.resolve(data))
                .engine("raft")
                .transport("thrift")
                .clientPort(addresses.get(port), Map.of())
                .start());
        node.add(7, members, new RemoteCounter(0)).awaitLeader(PATIENT);
        return node;
    }

    @Test
    void passesOverANodeWithManyGroupsThatHasTakenItsAddress() throws Exception {
        ReplicaNode own = startNode("own", 0);
        RemoteGroup<String, Long> group = parts.add(builder().connect()).typed(7, Codec.STRING, Codec.LONG);
        join(group.submit("a"));

        own.close();
        startNode("other", 0);
        startNode("own", 1);

        assertThat(join(group.query(RemoteCounter.COUNT, null))).isEqualTo(1);
        assertThat(join(group.submit("b"))).isEqualTo(2);
    }

    @Test
    void followsNoRestoreOfANamesake() throws Exception {
        Replica other = start("other", "quorate", 1, Map.of());
        join(other.submit(Bytes.utf8("a")));
        join(other.admin().backup(folder.resolve("backup")));
        other.close();
        Replica own = start("own", "quorate", 0, Map.of());
        RemoteGroup<String, Long> group = connect(atFirst().timeout(BRIEF));
        join(group.submit("a"));
        own.close();

        Backups.restore(folder.resolve("backup"), folder.resolve("restored"));
        join(start("restored", "quorate", 0, Map.of()).submit(Bytes.utf8("b")));

        assertThatThrownBy(() -> join(group.query(RemoteCounter.COUNT, null)))
                .hasStackTraceContaining(addresses.get(0) + " belongs to cluster quorate");
    }

    @Test
    void followsItsGroupThroughARestore() throws Exception {
        Replica own = start("own", "quorate", 0, Map.of());
        RemoteGroup<String, Long> group = connect(atFirst().timeout(PATIENT));
        join(group.submit("a"));
        join(own.admin().backup(folder.resolve("backup")));
        join(group.submit("lost"));
        own.close();

        Backups.restore(folder.resolve("backup"), folder.resolve("restored"));
        start("restored", "quorate", 0, Map.of());

        assertThat(join(group.query(RemoteCounter.COUNT, null))).isEqualTo(1);
    }
}
