package com.example.counter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.api.GroupAdmin;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedReplica;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A counter grows from one replica to three, replaces one, and shrinks. */
@Timeout(180)
class MembersTest {

    @TempDir Path folder;

    private final Map<NodeId, TypedReplica<Long, Long>> counters = new TreeMap<>();
    private final Map<NodeId, Replica> replicas = new TreeMap<>();
    private int folders;

    @AfterEach
    void closeAll() {
        replicas.values().forEach(Replica::close);
    }

    @Test
    void countsOnWhileItsMembersChange() throws IOException {
        List<Member> members = Member.voters(freeAddress(), freeAddress(), freeAddress());
        NodeId one = NodeId.of(1);
        NodeId three = NodeId.of(3);
        GroupAdmin admin = start(one, members.subList(0, 1)).admin();
        assertEquals(5, add(one, 5));

        for (Member member : members.subList(1, 3)) {
            start(member.id(), members);
            admin.add(member).toCompletableFuture().join();
        }
        assertEquals(6, add(three, 1));

        replicas.remove(three).close();
        admin.demote(three).toCompletableFuture().join();
        start(three, members);
        admin.promote(three).toCompletableFuture().join();
        assertEquals(7, add(three, 1));
        assertEquals(members, admin.members().toCompletableFuture().join().members());

        admin.remove(three).toCompletableFuture().join();
        replicas.remove(three).close();
        assertEquals(8, add(one, 1));
        assertEquals(members.subList(0, 2), admin.members().toCompletableFuture().join().members());
    }

    /** Starts a replica with an empty folder. */
    private Replica start(NodeId self, List<Member> members) {
        Counter counter = new Counter();
        Replica replica =
                Replica.builder(self, members, folder.resolve("folder-" + ++folders), counter)
                        .engine("paxos")
                        .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(1)))
                        .start();
        replicas.put(self, replica);
        counters.put(self, replica.typed(counter));
        return replica;
    }

    private long add(NodeId node, long number) {
        return counters.get(node).submit(number).toCompletableFuture().join();
    }

    private static String freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "localhost:" + socket.getLocalPort();
        }
    }
}
