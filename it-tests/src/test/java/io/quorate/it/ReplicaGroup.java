package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Codec;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.StateMachine;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedReplica;
import io.quorate.api.TypedStateMachine;
import io.quorate.process.UnusedPorts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** Three replicas in this process, each with a {@link Journal} unless a test gives it another state. */
final class ReplicaGroup implements AutoCloseable {

    /** Appends each command, and returns the number of commands so far. */
    static class Journal extends TypedStateMachine<String, String> {
        final List<String> commands = new ArrayList<>();

        Journal() {
            this(Codec.STRING);
        }

        Journal(Codec<String> commands) {
            super(commands, Codec.STRING);
        }

        @Override
        protected String execute(String command) {
            if (command.equals("reject")) {
                throw new IllegalArgumentException("rejected on purpose");
            }
            commands.add(command);
            return command.equals("large") ? "x".repeat(9 << 20) : Integer.toString(commands.size());
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeInt(commands.size());
            for (String command : commands) {
                out.writeUTF(command);
            }
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            commands.clear();
            for (int left = in.readInt(); left > 0; left--) {
                commands.add(in.readUTF());
            }
        }
    }

    /** Settings of a log whose files are quick to fill with zeros, and to scan. */
    static final Map<String, String> SMALL_SEGMENTS = Map.of("segment_bytes", "1MiB");

    private final List<Member> members;
    private final Path folder;
    private final String engine;
    private final String transport;
    private final UnaryOperator<ReplicaBuilder> options;

    private final Map<Integer, Replica> replicas = new TreeMap<>();
    private final Map<Integer, Journal> journals = new TreeMap<>();

    ReplicaGroup(Path folder, String engine, String transport, UnaryOperator<ReplicaBuilder> options)
            throws IOException {
        this.folder = folder;
        this.engine = engine;
        this.transport = transport;
        this.options = options;
        String host = transport.equals("inmemory") ? UUID.randomUUID().toString() : "127.0.0.1";
        this.members = Member.voters(
                UnusedPorts.find(3).stream().map(port -> host + ":" + port).toArray(String[]::new));
    }

    Path folder(int id) {
        return folder.resolve("node-" + id);
    }

    void start(int... ids) {
        for (int id : ids) {
            Journal journal = new Journal();
            start(id, journal);
            journals.put(id, journal);
        }
    }

    /** Starts a replica with its own list of members. */
    void startListing(int id, List<Member> listed) {
        journals.put(id, new Journal());
        start(id, journal(id), listed);
    }

    List<Member> members() {
        return members;
    }

    void start(int id, StateMachine state) {
        start(id, state, members);
    }

    void start(int id, StateMachine state, List<Member> listed) {
        ReplicaBuilder builder = Replica.builder(NodeId.of(id), listed, folder(id), state)
                .engine(engine)
                .transport(transport, quickCalls(transport))
                .storage("wal", SMALL_SEGMENTS)
                .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofSeconds(60)));
        replicas.put(id, options.apply(builder).start());
    }

    /** Transport settings with which a new group listens only briefly for an earlier one. */
    static Map<String, String> quickCalls(String transport) {
        return transport.equals("inmemory") ? Map.of() : Map.of("reconnect_max", "200ms");
    }

    void stop(int id) {
        replicas.remove(id).close();
    }

    Replica replica(int id) {
        return replicas.get(id);
    }

    Journal journal(int id) {
        return journals.get(id);
    }

    TypedReplica<String, String> at(int id) {
        return replica(id).typed(journal(id));
    }

    List<String> commandsAt(int id) {
        return at(id).read(() -> List.copyOf(journal(id).commands))
                .toCompletableFuture()
                .join();
    }

    /** The leader, as the first running replica knows it. */
    int leader() throws InterruptedException {
        assertThat(replicas).isNotEmpty();
        return replicas.values()
                .iterator()
                .next()
                .awaitLeader(Duration.ofSeconds(60))
                .value();
    }

    @Override
    public void close() {
        replicas.values().forEach(Replica::close);
    }
}
