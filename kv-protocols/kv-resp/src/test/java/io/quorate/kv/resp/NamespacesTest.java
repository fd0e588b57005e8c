package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.namespace.SharedFrontEnd;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients of further namespaces, at a node with a replica and through one without. */
@Tag("slow")
class NamespacesTest {

    private static final String SHOP = "auth shop.alice shop";
    private static final String BLOG = "auth blog.alice blog";
    private static final String NO_AUTH = "-NOAUTH Authentication required.";
    private static final String WRONG = "-WRONGPASS invalid username-password pair or user is disabled.";

    private final TwoFrontEnds cluster = new TwoFrontEnds();

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private SocketClient connect(boolean isRelayed) throws IOException {
        return cluster.connect(cluster.frontEnd(isRelayed).address());
    }

    private SocketClient inShop(boolean isRelayed) throws IOException {
        SocketClient client = connect(isRelayed);
        assertThat(client.ask(SHOP)).isEqualTo("+OK");
        return client;
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(deadline - System.nanoTime()).as("time left").isPositive();
            LockSupport.parkNanos(1_000_000);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachRequestOfAPipelineRunsInTheNamespaceOfTheLoginBeforeIt(boolean isRelayed) throws IOException {
        assertThat(connect(isRelayed)
                        .ask(
                                "set k first",
                                SHOP,
                                "get k",
                                "set k shop",
                                BLOG,
                                "get k",
                                "set k blog",
                                SHOP,
                                "get k",
                                "auth root any",
                                "get k",
                                BLOG,
                                "get k"))
                .isEqualTo("+OK +OK $-1 +OK +OK $-1 +OK +OK shop +OK first +OK blog");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLongPipelineLosesNothingAtItsLoginsOrAtAHalfClose(boolean isRelayed) throws IOException {
        SocketClient client = connect(isRelayed);
        String padding = "x".repeat(2_000);
        List<String> logins = List.of(SHOP, BLOG, SHOP, BLOG);
        CompletableFuture<Void> sent = CompletableFuture.runAsync(
                () -> {
                    for (String login : logins) {
                        client.send(login);
                        client.send(Collections.nCopies(200, "incr n\r\necho " + padding)
                                .toArray(String[]::new));
                    }
                },
                task -> new Thread(task).start());

        for (int round = 0; round < logins.size(); round++) {
            if (round == logins.size() - 1) {
                sent.join();
                client.socket.shutdownOutput();
            }
            assertThat(client.reply()).isEqualTo("+OK");
            for (int i = 1; i <= 200; i++) {
                assertThat(client.reply()).isEqualTo(":" + (round / 2 * 200 + i));
                assertThat(client.reply()).isEqualTo(padding);
            }
        }
        assertThat(client.reply()).isEqualTo("(closed)");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void repliesThatFillTheSocketAfterAHalfCloseAllArrive(boolean isRelayed) throws IOException {
        SocketClient client = inShop(isRelayed);
        client.ask("setrange k 99999 x");
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        cluster.nodes.get("shop").faults.add(run -> released.thenCompose(go -> run.get()));

        client.send("incr n").send(Collections.nCopies(300, "get k").toArray(String[]::new));
        client.socket.shutdownOutput();
        // Meanwhile the front end sees the end of the input, with nothing to write yet.
        assertThat(inShop(isRelayed).ask("ping")).isEqualTo("+PONG");
        released.complete(true);

        assertThat(client.reply()).isEqualTo(":1");

        for (int i = 0; i < 300; i++) {
            assertThat(client.reply().length()).isEqualTo(100_000);
        }
        assertThat(client.reply()).isEqualTo("(closed)");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientKeepsItsAddressAndWhatItHasSet(boolean isRelayed) throws IOException {
        SocketClient client = connect(isRelayed);
        client.ask("hello 3 setname worker", "client setinfo lib-name lib", "select 2", SHOP);
        client.send("client reply skip", BLOG);

        assertThat(client.ask("client list").lines())
                .singleElement()
                .asString()
                .contains(
                        " addr=127.0.0.1:" + client.socket.getLocalPort(),
                        "laddr=127.0.0.1:" + client.socket.getPort(),
                        "name=worker",
                        "db=2",
                        "resp=3",
                        "lib-name=lib ");
        assertThat(client.ask("hello 2 auth shop.alice shop setname other", "client getname"))
                .startsWith("*14 ")
                .endsWith(" other");
        assertThat(connect(isRelayed).ask("client list")).doesNotContain("lib-name=lib");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusedLoginLeavesNoRightsWhetherOrNotItsNamespaceExists(boolean isRelayed) throws IOException {
        for (String login : List.of(
                "auth blog.alice bad",
                "auth none.alice bad",
                "auth blog.bad",
                "auth none.bad",
                "hello 3 auth none.alice bad")) {
            assertThat(connect(isRelayed)
                            .ask(login, "set k 1", "reset", "set k 1", SHOP, "get k", login, "get k", "quit"))
                    .as(login)
                    .isEqualTo(String.join(" ", WRONG, NO_AUTH, "+RESET", NO_AUTH, "+OK $-1", WRONG, NO_AUTH, "+OK"));
        }
        assertThat(inShop(isRelayed).ask("auth nobody bad", "get k")).isEqualTo(WRONG + " " + NO_AUTH);
        assertThat(inShop(isRelayed).ask("auth shop.bob bad", "get k", "reset", "get k"))
                .isEqualTo(WRONG + " $-1 +RESET " + NO_AUTH);
    }

    @ParameterizedTest
    @ValueSource(strings = {"subscribe a", "watch k", "client tracking on"})
    void stateThatCannotFollowEndsTheConnection(String command) throws IOException {
        SocketClient client = inShop(true);

        assertThat(client.ask("hello 3", command, BLOG, "set k 1")).endsWith("use a new connection (closed)");
        assertThat(inShop(false).ask("multi", BLOG, "set k 1", "exec", "get k"))
                .contains("-EXECABORT")
                .endsWith("$-1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePortOfADeletedNamespaceDoesNotLeadToANewOneOfItsName(boolean isRelayed) throws IOException {
        SharedFrontEnd.Port port = cluster.frontEnd(isRelayed).listen("shop", "127.0.0.1:0");
        SocketClient client = cluster.connect(port.address());
        assertThat(client.ask("set k old")).isEqualTo("+OK");

        cluster.replicas.remove("shop").close();
        cluster.nodes.remove("shop");
        cluster.add("shop");

        assertThat(client.reply()).isEqualTo("(closed)");
        assertThat(cluster.connect(port.address()).reply()).isEqualTo("(closed)");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientOfAnOwnPortNeverLeavesItsNamespace(boolean isRelayed) throws IOException {
        SharedFrontEnd.Port port = cluster.frontEnd(isRelayed).listen("shop", "127.0.0.1:0");
        SocketClient client = cluster.connect(port.address());
        SocketClient atSharedPort = inShop(isRelayed);

        assertThat(client.ask("set k shop", BLOG, "reset", "get k")).isEqualTo("+OK " + WRONG + " +RESET shop");
        port.close();

        assertThat(client.reply()).isEqualTo("(closed)");
        assertThat(atSharedPort.ask("get k")).isEqualTo("shop");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closingANamespaceEndsOnlyItsClientsAndLosesNoElement(boolean isRelayed) throws IOException {
        SocketClient worker = inShop(isRelayed).send("blpop jobs 0");
        SocketClient subscriber = inShop(isRelayed);
        subscriber.ask("subscribe a");
        SocketClient other = inShop(isRelayed);
        await(() -> other.ask("info clients").contains("blocked_clients:1"));
        assertThat(other.ask(BLOG, "publish a 1")).isEqualTo("+OK :0");

        cluster.replicas.remove("shop").close();

        assertThat(List.of(worker.reply(), subscriber.reply())).containsOnly("(closed)");
        assertThat(cluster.nodes.get("shop").listeners).isEmpty();
        assertThat(other.ask("ping")).isEqualTo("+PONG");
        assertThat(connect(isRelayed).ask(SHOP, "get k"))
                .startsWith("-CLUSTERDOWN no replica")
                .endsWith("no way (closed)");
        cluster.add("shop");
        assertThat(inShop(isRelayed).ask("rpush jobs x", "lpop jobs")).isEqualTo(":1 x");
    }

    @Test
    void aRelayThatStopsAnswersTheAcceptedRequests() throws IOException {
        SocketClient client = inShop(true);
        CompletableFuture<Boolean> arrived = new CompletableFuture<>();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        cluster.nodes.get("shop").faults.add(run -> {
            arrived.complete(true);
            return released.thenCompose(go -> run.get());
        });
        client.send("incr n");
        arrived.join();
        FakeTunnel relayEnd = cluster.tunnels.get(0).other();
        long before = relayEnd.sentBytes();

        CompletableFuture<Void> stopped =
                CompletableFuture.runAsync(cluster.relay::close, task -> new Thread(task).start());
        await(() -> relayEnd.sentBytes() > before);
        released.complete(true);

        assertThat(client.reply() + " " + client.reply()).isEqualTo(":1 (closed)");
        stopped.join();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRelayedWorkerThatIsGoneTakesNoElement(boolean breaksTunnel) throws IOException {
        SocketClient worker = inShop(true).send("blpop jobs 0");
        SocketClient producer = inShop(false);
        await(() -> producer.ask("info clients").contains("blocked_clients:1"));

        if (breaksTunnel) {
            cluster.tunnels.get(0).fail(KvErrorCode.UNAVAILABLE);
        } else {
            worker.socket.shutdownOutput();
        }

        assertThat(worker.reply()).isEqualTo("(closed)");
        await(() -> producer.ask("info clients").contains("connected_clients:1"));
        producer.ask("rpush jobs x");
        assertThat(producer.ask("blpop jobs 0")).isEqualTo("*2 jobs x");
    }

    @Test
    void aRelayHoldsBackTheRepliesThatItsClientDoesNotRead() throws IOException {
        SocketClient client = inShop(true);
        client.ask("setrange k 99999 x");
        client.send(Collections.nCopies(400, "get k").toArray(String[]::new));
        FakeTunnel replicaEnd = cluster.tunnels.get(0);
        SocketClient other = inShop(true);

        await(replicaEnd::isHeldBack);
        for (int i = 0; i < 500; i++) {
            other.ask("get absent");
        }

        assertThat(replicaEnd.sentBytes()).isLessThan(30_000_000);
        for (int i = 0; i < 400; i++) {
            assertThat(client.reply()).hasSize(100_000);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, auth shop.alice shop", "true, auth shop.alice shop", "false, select 0"})
    void aNamespaceThatLeaksConnectionsLeavesRoomForOthers(boolean isRelayed, String first) throws IOException {
        String reply;
        do {
            reply = connect(isRelayed).ask(first);
        } while (reply.equals("+OK"));

        assertThat(reply).isEqualTo("-ERR max number of clients reached");
        assertThat(connect(false).ask(BLOG, "ping")).isEqualTo("+OK +PONG");
        assertThat(connect(true).ask(BLOG, "ping")).isEqualTo("+OK +PONG");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLoginWaitsForALargeReplyBeforeIt(boolean isRelayed) throws IOException {
        SocketClient client = inShop(isRelayed);
        assertThat(client.ask("setrange k 99999 x")).isEqualTo(":100000");

        client.send("mget" + " k".repeat(150), BLOG, "get k");

        assertThat(client.reply().length()).isGreaterThan(15_000_000);
        assertThat(client.reply() + " " + client.reply()).isEqualTo("+OK $-1");
    }

    @Test
    void aRelayStopsReadingWhileItsReplicaDoes() throws IOException {
        SocketClient client = inShop(true).send("blpop jobs 0");
        SocketClient other = inShop(true);
        String request = "exists " + "x".repeat(50_000);
        CompletableFuture<Void> sent = CompletableFuture.runAsync(
                () -> Collections.nCopies(800, request).forEach(client::send), task -> new Thread(task).start());

        await(cluster.tunnels.get(0).other()::isHeldBack);
        for (int i = 0; i < 500; i++) {
            other.ask("get absent");
        }

        assertThat(sent).isNotDone();
        other.ask("rpush jobs x");
        assertThat(client.reply()).isEqualTo("*2 jobs x");
    }
}
