package com.example.counter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedReplica;
import io.quorate.testgroup.TestGroup;
import io.quorate.testkit.submit.StateMachineCheck;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class CounterTest {

    @TempDir Path folder;

    private final Map<NodeId, Counter> counters = new TreeMap<>();
    private final Map<NodeId, Replica> replicas = new TreeMap<>();

    @AfterEach
    void closeAll() {
        replicas.values().forEach(Replica::close);
    }

    @Test
    void isDeterministicAndItsSnapshotsAreComplete() {
        StateMachineCheck.of(Counter::new, random -> random.nextLong(100)).check();
    }

    @Test
    void aResettableCounterLoadsBothFormsOfItsSnapshot() {
        try (var group = TestGroup.of(ResettableCounter::new).engine("paxos").size(1)) {
            List<Long> results = new ArrayList<>();
            for (String command : List.of("5", "7", "reset", "reset")) {
                results.add(group.client().submit(command).toCompletableFuture().join());
                NodeId node = group.leader();
                group.snapshot(node);
                group.restart(node);
            }
            assertEquals(List.of(5L, 12L, 1L, 2L), results);
        }
    }

    /** Three replicas in one process, over real connections and on real disks. */
    @Test
    void countsOnWithAnotherEngine() throws Exception {
        List<Member> members = Member.voters(freeAddress(), freeAddress(), freeAddress());
        for (Member member : members) {
            NodeId self = member.id();
            Counter counter = new Counter();
            Replica replica =
                    Replica.builder(self, members, folder.resolve("node-" + self), counter)
                            .engine("paxos")
                            .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(1)))
                            .start();
            counters.put(self, counter);
            replicas.put(self, replica);
        }
        add(1);

        Replica replica = replicas.get(NodeId.of(1));
        replica.admin().changeEngine("raft", Map.of()).toCompletableFuture().join();

        add(10);
        for (NodeId id : replicas.keySet()) {
            assertEquals(11, valueAt(id));
            assertEquals("raft", replicas.get(id).engine().name());
        }
    }

    private void add(long number) {
        NodeId any = replicas.keySet().iterator().next();
        TypedReplica<Long, Long> typed = replicas.get(any).typed(counters.get(any));
        String key = UUID.randomUUID().toString();
        long sum = typed.submit(key, number).toCompletableFuture().join();
        long again = typed.submit(key, number).toCompletableFuture().join();
        assertEquals(sum, again);
    }

    private long valueAt(NodeId id) {
        return replicas.get(id).read(counters.get(id)::value).toCompletableFuture().join();
    }

    private static String freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "localhost:" + socket.getLocalPort();
        }
    }
}
