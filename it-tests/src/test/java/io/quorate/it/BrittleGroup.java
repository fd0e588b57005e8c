package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.CommandFailedException;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.FailedCommands;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.TypedReplica;
import io.quorate.api.internal.DurableFiles;
import io.quorate.it.Brittle.Code;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Up to three replicas of a {@link Brittle} state, each with the code that a test gives it. */
final class BrittleGroup implements AutoCloseable {

    private record Running(Replica replica, Brittle.State state) {}

    private final Path folder;
    private final String engine;
    private final Brittle kind;
    private final Map<Integer, Running> running = new TreeMap<>();

    /** One of these two is null. */
    private final ReplicaGroup replicas;

    private final NodeCluster nodes;

    private List<Member> listed;

    BrittleGroup(Path folder, String engine, Brittle kind) throws IOException {
        this(folder, engine, kind, false);
    }

    BrittleGroup(Path folder, String engine, Brittle kind, boolean isOnNodes) throws IOException {
        this(folder, engine, kind, isOnNodes, same -> same);
    }

    /** @param options only for replicas that are not on nodes */
    BrittleGroup(Path folder, String engine, Brittle kind, boolean isOnNodes, UnaryOperator<ReplicaBuilder> options)
            throws IOException {
        this.folder = folder;
        this.engine = engine;
        this.kind = kind;
        this.replicas = isOnNodes ? null : new ReplicaGroup(folder, engine, "inmemory", options);
        this.nodes = isOnNodes ? new NodeCluster(folder, 3, "inmemory", node -> node.balanceLeaders(false)) : null;
        list(3);
    }

    /** Replicas that start from now on list only the first members. */
    void list(int count) {
        listed = (nodes == null ? replicas.members() : nodes.members(1, 2, 3)).subList(0, count);
    }

    Member member(int id) {
        return listed.get(id - 1);
    }

    Path folder(int id) {
        return nodes == null ? replicas.folder(id) : nodes.folder(id);
    }

    Path[] folders() {
        return new Path[] {folder(1), folder(2), folder(3)};
    }

    private Path database(int id) {
        return folder.resolve("database-" + id);
    }

    void start(Code code, int... ids) throws IOException {
        for (int id : ids) {
            Brittle.State state = kind.open(database(id), code);
            if (nodes == null) {
                replicas.start(id, state.machine(), listed);
                running.put(id, new Running(replicas.replica(id), state));
            } else {
                Replica added = nodes.node(id).add(0, listed, state.machine(), engine, Map.of());
                running.put(id, new Running(added, state));
            }
        }
    }

    /** Starts all listed members, and lets each apply the command {@code a}. */
    void begin(Code code) throws IOException {
        start(code, IntStream.rangeClosed(1, listed.size()).toArray());
        join(at(1).submit("a"));
        assertAllHave("a");
    }

    void stop(int... ids) {
        for (int id : ids) {
            Running stopped = running.remove(id);
            stopped.replica.close();
            stopped.state.machine().close();
        }
    }

    /** Stops all of these replicas, and then starts them. */
    void restart(Code code, int... ids) throws IOException {
        stop(ids);
        start(code, ids);
    }

    /** Stops a replica, and deletes its files. */
    void lose(int id) throws IOException {
        stop(id);
        DurableFiles.deleteTree(folder(id));
        DurableFiles.deleteTree(database(id));
    }

    Replica replica(int id) {
        return running.get(id).replica;
    }

    Brittle.State state(int id) {
        return running.get(id).state;
    }

    TypedReplica<String, String> at(int id) {
        return replica(id).typed(state(id).machine());
    }

    CompletableFuture<String> submit(int id, String command) {
        return at(id).submit(command).toCompletableFuture();
    }

    void lead(int id) {
        NodeCluster.lead(replica(id), id);
    }

    FailedCommands failedAt(int id) {
        return replica(id).admin().failedCommands();
    }

    Optional<Concern> concern(int id, String kind) {
        return replica(id).concerns().stream()
                .filter(each -> each.kind().equals(kind))
                .findAny();
    }

    /** A linearizable read. */
    List<String> listAt(int id) {
        return join(replica(id).read(state(id).list()));
    }

    void assertAllHave(String... entries) {
        for (int id : running.keySet()) {
            assertThat(listAt(id)).as("the list at node %d", id).containsExactly(entries);
        }
    }

    /** Returns the position at which these replicas wait for just that member. */
    long awaitWaitFor(int member, int... ids) {
        for (int id : ids) {
            await("node " + id + " to wait for node " + member, () -> {
                assertThat(replica(id).failure()).isEmpty();
                assertThat(failedAt(id).rejected()).isZero();
                return failedAt(id).awaited().equals(List.of(NodeId.of(member)));
            });
        }
        return failedAt(ids[0]).pending().orElseThrow().position();
    }

    /** Waits until these replicas have stopped at a command, without having rejected any. */
    void awaitStop(int... ids) {
        for (int id : ids) {
            await("node " + id + " to stop", () -> {
                assertThat(failedAt(id).rejected()).isZero();
                return replica(id).failure().isPresent();
            });
            assertThat(replica(id).failure()).containsInstanceOf(ConsensusError.ApplyFailed.class);
        }
    }

    static CommandFailedException rejectionOf(CompletionStage<?> result) {
        Throwable thrown = catchThrowable(() -> join(result));
        assertThat(thrown).cause().isInstanceOf(CommandFailedException.class);
        return (CommandFailedException) thrown.getCause();
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
        if (nodes != null) {
            nodes.close();
        }
    }
}
