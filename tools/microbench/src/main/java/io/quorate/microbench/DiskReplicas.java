package io.quorate.microbench;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.TypedReplica;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.stream.Stream;

/** Three replicas of a state on disk, which share this process, and talk over loopback. */
final class DiskReplicas<S extends TransactionalStateMachine<String, Long, ?>> {

    private static final int OUTSTANDING = 64;
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Opens the state of a member. */
    interface Opener<S> {
        S open(NodeId member) throws IOException;
    }

    private final Queue<CompletableFuture<Long>> outstanding = new ArrayDeque<>();
    private final Replica leader;
    private final S state;
    private final TypedReplica<String, Long> typed;

    /** @param opened gets what must be closed, the first at its head */
    DiskReplicas(String engine, Path folder, Opener<S> opener, Deque<AutoCloseable> opened)
            throws IOException, InterruptedException {
        List<Member> members = onFreePorts();
        List<S> states = new ArrayList<>();
        List<Replica> replicas = new ArrayList<>();
        for (Member member : members) {
            S own = opener.open(member.id());
            opened.push(own);
            Replica replica = Replica.builder(member.id(), members, folder.resolve("log-" + member.id()), own)
                    .engine(engine)
                    .transport("grpc", Map.of("insecure", "true"))
                    .limits(SubmitLimits.DEFAULT.withTimeout(PATIENCE))
                    .start();
            opened.push(replica);
            states.add(own);
            replicas.add(replica);
        }
        // The first command waits until the founders have compared and saved their data.
        for (int i = 0; i < replicas.size(); i++) {
            replicas.get(i)
                    .typed(states.get(i))
                    .submit(newEmail())
                    .toCompletableFuture()
                    .join();
        }
        int leading = members.stream()
                .map(Member::id)
                .toList()
                .indexOf(replicas.get(0).awaitLeader(PATIENCE));
        this.leader = replicas.get(leading);
        this.state = states.get(leading);
        this.typed = leader.typed(state);
    }

    private static List<Member> onFreePorts() throws IOException {
        InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        try (ServerSocket first = new ServerSocket(0, 1, loopback);
                ServerSocket second = new ServerSocket(0, 1, loopback);
                ServerSocket third = new ServerSocket(0, 1, loopback)) {
            return Member.voters(Stream.of(first, second, third)
                    .map(socket -> "127.0.0.1:" + socket.getLocalPort())
                    .toArray(String[]::new));
        }
    }

    static String newEmail() {
        return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    }

    /** Submits a command at the leader, once fewer than 64 are outstanding. For one thread. */
    void submit(String command) {
        if (outstanding.size() == OUTSTANDING) {
            outstanding.remove().join();
        }
        outstanding.add(typed.submit(command).toCompletableFuture());
    }

    /** A linearizable read at the leader. */
    <V> V read(Function<S, V> query) {
        return leader.read(() -> query.apply(state)).toCompletableFuture().join();
    }
}
