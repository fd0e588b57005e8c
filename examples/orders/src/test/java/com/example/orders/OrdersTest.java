package com.example.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.orders.Command.Delivered;
import com.example.orders.Command.Order;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedReplica;
import io.quorate.testkit.submit.StateMachineCheck;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
class OrdersTest {

    @TempDir Path folder;

    @Test
    void isDeterministicAndItsSnapshotsAreComplete() {
        StateMachineCheck.of(Orders::new, OrdersTest::draw).check(1, 1);
    }

    private static Command draw(Random random) {
        return random.nextInt(4) == 0
                ? new Delivered(random.nextInt(100))
                : new Order("item " + random.nextInt(5));
    }

    @Test
    void anotherReplicaShowsACallersOwnOrder() throws Exception {
        List<Member> members = Member.voters(freeAddress(), freeAddress());
        Orders orders = new Orders();
        try (TypedReplica<Command, Long> first = start(1, members, new Orders());
                TypedReplica<Command, Long> second = start(2, members, orders)) {
            Positioned<Long> ordered = join(first.submitWithPosition(new Order("tea")));
            String cookie = ordered.position().toString();

            Position seen = Position.parse(cookie);
            Positioned<Long> total = join(second.readAt(seen, () -> orders.totalOf("tea")));

            assertEquals(1, total.value());
        }
    }

    @Test
    void theCopyAndTheWarehouseMissNothingAfterARestart() throws Exception {
        List<Member> members = Member.voters(freeAddress());
        Map<Long, String> warehouse = new TreeMap<>();
        Orders before = new Orders();
        try (TypedReplica<Command, Long> replica = start(1, members, before)) {
            join(replica.submit(new Order("tea")));
            Relay failing = new Relay(replica, before, (number, item) -> Integer.parseInt(item));
            assertThrows(NumberFormatException.class, failing::deliverSome);
            join(replica.replica().admin().snapshot());
        }

        Orders orders = new Orders();
        try (TypedReplica<Command, Long> replica = start(1, members, orders)) {
            Totals totals = new Totals(replica, orders);
            totals.follow();
            awaitTea(totals, 1);
            join(replica.submit(new Order("tea")));
            awaitTea(totals, 2);

            Relay relay = new Relay(replica, orders, warehouse::putIfAbsent);
            assertTrue(relay.deliverSome());
            assertFalse(relay.deliverSome());
            assertEquals(Map.of(1L, "tea", 2L, "tea"), warehouse);
        }
    }

    private static void awaitTea(Totals totals, long count) throws InterruptedException {
        while (totals.of("tea") != count) {
            assertFalse(totals.stopped.isDone());
            Thread.sleep(10);
        }
    }

    private TypedReplica<Command, Long> start(int id, List<Member> members, Orders orders) {
        return Replica.builder(NodeId.of(id), members, folder.resolve("node-" + id), orders)
                .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(1)))
                .start()
                .typed(orders);
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static String freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "localhost:" + socket.getLocalPort();
        }
    }
}
