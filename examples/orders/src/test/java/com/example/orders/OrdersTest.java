package com.example.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.quorate.api.FeedEvent;
import io.quorate.api.FeedFollower;
import io.quorate.api.FeedPlace;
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
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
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

    private static Order draw(Random random) {
        return new Order("item " + random.nextInt(5));
    }

    @Test
    void anotherReplicaShowsACallersOwnOrder() throws Exception {
        List<Member> members = Member.voters(freeAddress(), freeAddress());
        Orders orders = new Orders();
        try (TypedReplica<Order, Long> first = start(1, members, new Orders());
                TypedReplica<Order, Long> second = start(2, members, orders)) {
            Positioned<Long> ordered = join(first.submitWithPosition(new Order("tea")));
            String cookie = ordered.position().toString();

            Position seen = Position.parse(cookie);
            Positioned<Long> total = join(second.readAt(seen, () -> orders.totalOf("tea")));

            assertEquals(1, total.value());
        }
    }

    @Test
    void aReaderThatBeginsNowGetsTheLaterOrders() throws Exception {
        try (TypedReplica<Order, Long> replica =
                start(1, Member.voters(freeAddress()), new Orders())) {
            join(replica.submit(new Order("coffee")));
            List<String> items = new CopyOnWriteArrayList<>();

            FeedFollower follower =
                    replica.follow(
                            FeedPlace.NOW,
                            event -> {
                                if (event instanceof FeedEvent.Command<Order, Long> ordered) {
                                    items.add(ordered.command().item());
                                }
                            });

            join(follower.started());
            join(replica.submit(new Order("tea")));
            await(follower, () -> !items.isEmpty());
            assertEquals(List.of("tea"), items);
        }
    }

    @Test
    void theWarehouseAndTheCopyMissNothingAfterARestart() throws Exception {
        List<Member> members = Member.voters(freeAddress());
        Warehouse warehouse = new Warehouse();
        try (TypedReplica<Order, Long> replica = start(1, members, new Orders())) {
            try (FeedFollower shipping = warehouse.follow(replica)) {
                join(replica.submit(new Order("tea")));
                await(shipping, () -> warehouse.shipped.size() == 1);
            }
            join(replica.submit(new Order("coffee")));
            join(replica.replica().admin().snapshot());
        }

        Orders orders = new Orders();
        Totals totals = new Totals();
        try (TypedReplica<Order, Long> replica = start(1, members, orders);
                FeedFollower shipping = warehouse.follow(replica);
                FeedFollower copying = totals.follow(replica, orders)) {
            join(replica.submit(new Order("tea")));

            await(copying, () -> totals.of("tea") == 2);
            await(shipping, () -> warehouse.shipped.size() >= 3);
            assertEquals(List.of("1: tea", "2: coffee", "3: tea"), warehouse.shipped);
        }
    }

    private static void await(FeedFollower follower, BooleanSupplier condition)
            throws InterruptedException {
        while (!condition.getAsBoolean()) {
            assertFalse(follower.ended().toCompletableFuture().isDone());
            Thread.sleep(10);
        }
    }

    private TypedReplica<Order, Long> start(int id, List<Member> members, Orders orders) {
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
