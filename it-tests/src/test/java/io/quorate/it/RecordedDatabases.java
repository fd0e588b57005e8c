package io.quorate.it;

import static io.quorate.it.Polling.awaitEqualStates;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Codec;
import io.quorate.api.Member;
import io.quorate.api.Position;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.StateMachine;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import io.quorate.process.UnusedPorts;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;

/**
 * The folders of groups that replicate a database, and what must be in them. Each group has begun with existing data,
 * and has sessions and idempotency keys of remote clients from before and after a snapshot. A file has the position of
 * its last command, as an application would store it.
 */
final class RecordedDatabases {

    private static final List<DiskLetters> STORES = List.of(DiskLetters.SQLITE, DiskLetters.ROCKSDB);

    private RecordedDatabases() {}

    static void write(Path folder) throws Exception {
        for (Group group : groups(folder)) {
            for (Member member : group.members()) {
                group.store.create(group.database(member), "initial;");
            }
            try (OpenParts parts = new OpenParts()) {
                Running running = group.start(parts);
                join(running.connect(parts).submit("in-snapshot", "a"));
                for (Replica replica : running.replicas) {
                    join(replica.read(() -> true)
                            .thenCompose(read -> replica.admin().snapshot()));
                }
                Position last = join(running.connect(parts).submitWithPosition("in-log", "b"))
                        .position();
                Files.writeString(group.positionFile(), last.toString());
            }
        }
    }

    /** The third replica has lost its database, so it needs its snapshot and its log. */
    static void check(Path folder) throws IOException {
        for (Group group : groups(folder)) {
            Path lost = group.database(group.members().get(2));
            Files.move(lost, lost.resolveSibling("lost"));
            Files.createDirectory(lost);
            Position last = Position.parse(Files.readString(group.positionFile()));
            try (OpenParts parts = new OpenParts()) {
                Running running = group.start(parts);
                for (int i = 0; i < running.replicas.size(); i++) {
                    StateMachine state = running.states.get(i);
                    Replica replica = running.replicas.get(i);
                    assertThat(join(replica.readAt(last, () -> DiskLetters.textOf(state)))
                                    .value())
                            .isEqualTo("initial;ab");
                }
                RemoteGroup<String, String> client = running.connect(parts);
                assertThat(join(client.submit("in-snapshot", "a"))).isEqualTo("initial;a");
                assertThat(join(client.submit("in-log", "b"))).isEqualTo("initial;ab");
                assertThat(join(client.submit("c"))).isEqualTo("initial;abc");
                awaitEqualStates(running.replicas.get(0));
            }
        }
    }

    /** Each database still has the mark of its group, so another group refuses it. */
    static void checkMarks(Path folder) throws IOException {
        for (DiskLetters store : STORES) {
            Group own = new Group(folder, store, "raft");
            Group other = new Group(folder, store, "paxos");
            try (StateMachine foreign =
                    store.open(other.database(other.members().get(0)))) {
                assertThatThrownBy(() -> own.builder(own.members().get(0), foreign)
                                .start()
                                .close())
                        .hasMessageContainingAll(own.name(), other.name());
            }
        }
    }

    private static List<Group> groups(Path folder) {
        return STORES.stream()
                .flatMap(store -> RecordedApplication.ENGINES.stream().map(engine -> new Group(folder, store, engine)))
                .toList();
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private record Group(Path root, DiskLetters store, String engine) {

        String name() {
            return store.name().toLowerCase(Locale.ROOT) + "-" + engine;
        }

        List<Member> members() {
            return RecordedApplication.MEMBERS;
        }

        Path positionFile() {
            return root.resolve(name()).resolve("position");
        }

        Path database(Member member) {
            return folder(member).resolve("database");
        }

        private Path folder(Member member) {
            return root.resolve(name()).resolve("node-" + member.id());
        }

        ReplicaBuilder builder(Member member, StateMachine state) {
            return Replica.builder(member.id(), members(), folder(member).resolve("log"), state)
                    .cluster(name())
                    .engine(engine)
                    .transport("inmemory")
                    .storage("wal", ReplicaGroup.SMALL_SEGMENTS)
                    .limits(RecordedApplication.LIMITS);
        }

        Running start(OpenParts parts) throws IOException {
            List<String> ports = UnusedPorts.find(members().size()).stream()
                    .map(port -> "127.0.0.1:" + port)
                    .toList();
            List<StateMachine> states = new ArrayList<>();
            List<Replica> replicas = new ArrayList<>();
            for (int i = 0; i < ports.size(); i++) {
                Member member = members().get(i);
                StateMachine state = parts.add(store.open(database(member)));
                states.add(state);
                replicas.add(parts.add(
                        builder(member, state).clientPort(ports.get(i)).start()));
            }
            return new Running(replicas, states, ports.get(0));
        }
    }

    private record Running(List<Replica> replicas, List<StateMachine> states, String clientPort) {

        /** A new client, whose session stays open until the parts are closed. */
        RemoteGroup<String, String> connect(OpenParts parts) {
            return parts.add(RemoteClient.builder(clientPort)
                            .timeout(Duration.ofMinutes(1))
                            .connect())
                    .typed(Codec.STRING, Codec.STRING);
        }
    }
}
