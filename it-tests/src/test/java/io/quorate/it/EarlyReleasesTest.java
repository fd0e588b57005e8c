package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.awaitEqualStates;
import static io.quorate.it.RecordedApplication.ENGINES;
import static io.quorate.it.RecordedApplication.LIMITS;
import static io.quorate.it.RecordedApplication.MEMBERS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Decision;
import io.quorate.api.Member;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TypedStateMachine;
import io.quorate.support.OpenParts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/**
 * This build opens what 0.1.0, 0.2.0 and 0.3.0 have stored, with all members upgraded at once.
 *
 * <p>Each group has three members. It wrote the part {@code in-snapshot}, took a snapshot at each member, and wrote the
 * part {@code in-log}. The servers then wrote a backup, and their node 3 was killed. Applications have had a
 * {@link Replica} since 0.2.0, and a {@link ReplicaNode} since 0.3.0.
 */
@Tag("slow")
class EarlyReleasesTest {

    private static final List<String> PARTS = List.of("in-snapshot", "in-log");
    private static final String RECORDED_NOTES = "in-snapshot;in-log;";

    @TempDir
    Path folder;

    private Path unpack(String version, String part) throws IOException {
        ReleaseRecorder.unpack(Release.of(version), folder);
        return folder.resolve(part);
    }

    @ParameterizedTest
    @CsvSource({
        "0.1.0, raft", "0.1.0, paxos",
        "0.2.0, raft", "0.2.0, paxos",
        "0.3.0, raft", "0.3.0, paxos"
    })
    void serversHaveTheirKeysAndTakeANamespace(String version, String engine) throws IOException {
        Path config = unpack(version, "server-" + engine).resolve("quorate.toml");
        try (PortableCluster cluster = new PortableCluster(config, "http.listen=off")) {
            checkKeys(cluster, version);
            cluster.eventually("cluster", "digest");
            cluster.eventually("namespace", "create", "shop");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0", "0.2.0", "0.3.0"})
    void aBackupFileRestores(String version) throws IOException {
        Path backup = unpack(version, "server-raft/manual.backup");
        try (PortableCluster cluster = PortableCluster.restored(folder.resolve("restored"), backup.toString())) {
            checkKeys(cluster, version);
        }
    }

    private static void checkKeys(PortableCluster cluster, String version) {
        for (String part : PARTS) {
            assertThat(cluster.done("kv", "get", part)).isEqualToIgnoringNewLines("of " + part);
            assertThat(cluster.done("kv", "get", "key", "--cf", part)).isEqualToIgnoringNewLines(part);
            assertThat(cluster.done("kv", "list", part)).contains(part).doesNotContain("deleted");
            if (!version.equals("0.1.0")) {
                checkRedisKeys(cluster, version, part);
            }
        }
    }

    private static void checkRedisKeys(PortableCluster cluster, String version, String part) {
        try (Jedis redis = cluster.redis(3)) {
            assertThat(redis.get(part)).isEqualTo("redis");
            assertThat(redis.ttl(part)).isPositive();
            if (version.equals("0.3.0")) {
                assertThat(redis.lrange(part + ":list", 0, -1)).containsExactly("a", "b");
                assertThat(redis.hgetAll(part + ":hash")).isEqualTo(Map.of("field", "value"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void replicasOf020HaveTheirStates(String engine) throws IOException {
        Path group = unpack("0.2.0", "replica-" + engine);
        try (OpenParts parts = new OpenParts()) {
            List<PlainNotes> states =
                    MEMBERS.stream().map(member -> new PlainNotes()).toList();
            List<Replica> replicas = new ArrayList<>();
            for (int i = 0; i < MEMBERS.size(); i++) {
                replicas.add(parts.add(replica(group, engine, MEMBERS.get(i), states.get(i))));
            }
            for (int i = 0; i < MEMBERS.size(); i++) {
                Replica replica = replicas.get(i);
                PlainNotes state = states.get(i);
                Polling.await("the notes", () -> state.notes.equals(RECORDED_NOTES));
                assertThat(replica.failure()).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void replicasOf030HaveTheirStatesAndKeys(String engine) throws IOException {
        Path group = unpack("0.3.0", "replica-" + engine);
        try (OpenParts parts = new OpenParts()) {
            List<Replica> replicas = new ArrayList<>();
            for (Member member : MEMBERS) {
                replicas.add(parts.add(replica(group, engine, member, new TypedNotes())));
            }
            checkNotes(replicas.getLast());
        }
    }

    @Test
    void nodesOf030HaveTheStatesAndKeysOfTheirGroups() throws IOException {
        Path data = unpack("0.3.0", "nodes");
        try (OpenParts parts = new OpenParts()) {
            List<ReplicaNode> nodes = new ArrayList<>();
            for (Member member : MEMBERS) {
                nodes.add(parts.add(RecordedApplication.node(data, member.id())));
            }
            for (int group = 1; group <= ENGINES.size(); group++) {
                List<Replica> replicas = new ArrayList<>();
                for (ReplicaNode node : nodes) {
                    replicas.add(node.open(group, new TypedNotes()));
                }
                checkNotes(replicas.getLast());
            }
        }
    }

    private static Replica replica(Path group, String engine, Member self, StateMachine state) {
        return Replica.builder(self.id(), MEMBERS, group.resolve("node-" + self.id()), state)
                .engine(engine)
                .transport("inmemory")
                .storage("wal", ReplicaGroup.SMALL_SEGMENTS)
                .limits(LIMITS)
                .start();
    }

    /** Each recorded note is its own idempotency key, so it is answered as it was then. */
    private static void checkNotes(Replica replica) {
        assertThat(submit(replica, "in-snapshot")).isEqualTo("in-snapshot;");
        assertThat(submit(replica, "in-log")).isEqualTo(RECORDED_NOTES);
        assertThat(submit(replica, "new")).isEqualTo(RECORDED_NOTES + "new;");
        awaitEqualStates(replica);
    }

    private static String submit(Replica replica, String note) {
        TypedNotes codec = new TypedNotes();
        return codec.decodeResult(join(replica.submit(note, codec.encodeCommand(note))));
    }

    private static final class TypedNotes extends TypedStateMachine<String, String> {
        private String notes = "";

        TypedNotes() {
            super(Codec.STRING, Codec.STRING);
        }

        @Override
        protected String execute(String note) {
            notes += note + ";";
            return notes;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeUTF(notes);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            notes = in.readUTF();
        }
    }

    private static final class PlainNotes implements StateMachine {
        private volatile String notes = "";
        private volatile long applied;

        @Override
        public long lastApplied() {
            return applied;
        }

        @Override
        public List<Bytes> apply(List<Decision> decisions) {
            for (Decision decision : decisions) {
                notes = notes.concat(new String(decision.command().toByteArray(), UTF_8) + ";");
                applied = decision.position();
            }
            return decisions.stream().map(Decision::command).toList();
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            return new Saved(applied, notes);
        }

        @Override
        public void restore(long position, InputStream in) throws IOException {
            notes = new String(in.readAllBytes(), UTF_8);
            applied = position;
        }

        @Override
        public void close() {}
    }

    private record Saved(long position, String notes) implements StateSnapshot {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            out.write(notes.getBytes(UTF_8));
        }

        @Override
        public void close() {}
    }
}
