package io.quorate.it;

import static io.quorate.it.Polling.awaitEqualStates;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Codec;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedStateMachine;
import io.quorate.support.OpenParts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The folders of three {@link Replica}s and of three {@link ReplicaNode}s, and what must be in them. Each group has
 * commands, idempotency keys and timers from before and after a snapshot.
 */
final class RecordedApplication {

    static final List<Member> MEMBERS = Member.voters("recorded:1", "recorded:2", "recorded:3");
    static final List<String> ENGINES = List.of("raft", "paxos");
    private static final List<String> PARTS = List.of("in-snapshot", "in-log");

    /** Keys last at most ten years. After that, {@link #check} must do without those of a record. */
    static final SubmitLimits LIMITS =
            SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(1)).withKeys(Duration.ofDays(3_650), 1_000);

    private RecordedApplication() {}

    /** Notes each command, and sets a timer of that name. */
    static final class Notes extends TypedStateMachine<String, String> {
        private static final Instant DUE = Instant.parse("2200-01-01T00:00:00Z");

        private final String failing;
        private String notes = "";

        Notes() {
            this(null);
        }

        /** It fails with an error on that note. */
        Notes(String failing) {
            super(Codec.STRING, Codec.STRING);
            this.failing = failing;
        }

        @Override
        public int stateMachineVersion() {
            return 1;
        }

        /** Returns all notes. One whose timer was set already ends with "again". */
        @Override
        protected String execute(String note) {
            if (note.equals(failing)) {
                throw new StackOverflowError(note);
            }
            boolean isKnown = groupContext().timer(note).equals(Optional.of(DUE));
            groupContext().setTimer(note, DUE);
            notes += note + (isKnown ? " again;" : ";");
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

    /** One replica of a group. */
    private record Open(Replica replica, Notes notes) {
        String submit(String key, String note) {
            return replica.typed(notes).submit(key, note).toCompletableFuture().join();
        }
    }

    static void write(Path folder) {
        forEachGroup(folder, group -> {
            group.get(0).submit(PARTS.get(0), PARTS.get(0));
            for (Open each : group) {
                each.replica
                        .read(() -> true)
                        .thenCompose(read -> each.replica.admin().snapshot())
                        .toCompletableFuture()
                        .join();
            }
            group.get(1).submit(PARTS.get(1), PARTS.get(1));
        });
    }

    static void check(Path folder) {
        forEachGroup(folder, group -> {
            assertThat(group.get(2).submit("in-snapshot", "in-snapshot")).isEqualTo("in-snapshot;");
            assertThat(group.get(2).submit("in-log", "in-log")).isEqualTo("in-snapshot;in-log;");
            group.get(0).submit("new", "in-snapshot");
            assertThat(group.get(1).submit("newer", "in-log"))
                    .isEqualTo("in-snapshot;in-log;in-snapshot again;in-log again;");
            awaitEqualStates(group.get(0).replica);
        });
    }

    /** Opens each group, or founds it, and gives its replicas to an action. */
    private static void forEachGroup(Path folder, Consumer<List<Open>> action) {
        for (String engine : ENGINES) {
            try (OpenParts parts = new OpenParts()) {
                action.accept(MEMBERS.stream()
                        .map(member -> replica(folder.resolve("replica-" + engine), member.id(), engine, parts))
                        .toList());
            }
        }
        try (OpenParts parts = new OpenParts()) {
            List<ReplicaNode> nodes = MEMBERS.stream()
                    .map(member -> parts.add(node(folder.resolve("nodes"), member.id())))
                    .toList();
            for (String engine : ENGINES) {
                action.accept(nodes.stream().map(node -> hosted(node, engine)).toList());
            }
        }
    }

    private static Open replica(Path folder, NodeId id, String engine, OpenParts parts) {
        Notes notes = new Notes();
        return new Open(
                parts.add(Replica.builder(id, MEMBERS, folder.resolve("node-" + id), notes)
                        .engine(engine)
                        .transport("inmemory")
                        .storage("wal", ReplicaGroup.SMALL_SEGMENTS)
                        .limits(LIMITS)
                        .start()),
                notes);
    }

    static ReplicaNode node(Path folder, NodeId id) {
        return ReplicaNode.builder(id, MEMBERS, folder.resolve("node-" + id))
                .engine("raft")
                .transport("inmemory")
                .storageSettings(ReplicaGroup.SMALL_SEGMENTS)
                .limits(LIMITS)
                .start();
    }

    private static Open hosted(ReplicaNode node, String engine) {
        Notes notes = new Notes();
        return new Open(node.add(1 + ENGINES.indexOf(engine), MEMBERS, notes, engine, Map.of()), notes);
    }
}
