package com.example.signups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.api.CommandFailedException;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.testkit.submit.StateMachineCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
class SignupsTest {

    private record Node(Signups signups, Replica replica) {}

    @TempDir Path folder;

    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final List<Member> members = Member.voters(freeAddress(), freeAddress(), freeAddress());

    private static String freeAddress() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "localhost:" + socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The database of the application before it was replicated. */
    private static Path existing(Path file) throws SQLException {
        try (Connection db = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement sql = db.createStatement()) {
            sql.execute(
                    "CREATE TABLE users (id INTEGER PRIMARY KEY, email TEXT UNIQUE, since TEXT DEFAULT CURRENT_DATE)");
            sql.execute("INSERT INTO users VALUES (1, 'first@example.com', '2020-01-01')");
        }
        return file;
    }

    private Path file(int id) {
        return folder.resolve(id + ".db");
    }

    private void start(int id, List<Member> listed, Signups signups) {
        Replica replica =
                Replica.builder(NodeId.of(id), listed, folder.resolve("log-" + id), signups)
                        .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(1)))
                        .start();
        nodes.put(id, new Node(signups, replica));
    }

    private void stop(int id) {
        Node node = nodes.remove(id);
        node.replica.close();
        node.signups.close();
    }

    @AfterEach
    void stopAll() {
        List.copyOf(nodes.keySet()).forEach(this::stop);
    }

    private long submit(int id, String command) {
        Node node = nodes.get(id);
        return node.replica.typed(node.signups).submit(command).toCompletableFuture().join();
    }

    private void growToThree() throws Exception {
        start(1, members.subList(0, 1), new Signups(existing(file(1))));
        for (int id = 2; id <= 3; id++) {
            start(id, members, new Signups(file(id)));
            nodes.get(1).replica.admin().add(members.get(id - 1)).toCompletableFuture().join();
        }
    }

    @Test
    void oneDatabaseBecomesThreeReplicas() throws Exception {
        growToThree();
        Replica replica = nodes.get(3).replica;
        Signups signups = nodes.get(3).signups;

        long id = replica.typed(signups).submit("new@example.com").toCompletableFuture().join();
        long count = replica.read(signups::count).toCompletableFuture().join();

        assertEquals(List.of(2L, 2L), List.of(id, count));
        Throwable twice =
                assertThrows(CompletionException.class, () -> submit(2, "first@example.com"));
        assertInstanceOf(CommandFailedException.class, twice.getCause());
    }

    @Test
    void theSchemaChangesOnceAllReplicasAreUpgraded() throws Exception {
        growToThree();
        for (int id = 1; id <= 3; id++) {
            submit(id, id + "@example.com");
            stop(id);
            start(id, members, new SignupsWithDomains(file(id)));
        }

        SignupsWithDomains last = (SignupsWithDomains) nodes.get(3).signups;
        last.store.migrated().toCompletableFuture().join();
        submit(1, "last@example.org");

        Signups second = nodes.get(2).signups;
        Supplier<String> domains =
                () ->
                        second.query(
                                db ->
                                        db.createStatement()
                                                .executeQuery(
                                                        "SELECT group_concat(domain) FROM users")
                                                .getString(1));
        assertEquals(
                "example.org", nodes.get(2).replica.read(domains).toCompletableFuture().join());
    }

    @Test
    void replicasAgreeUnderCrashes() {
        StateMachineCheck.onDisk(
                        each -> new Signups(existing(each.resolve("users.db"))),
                        random -> random.nextInt(100) + "@example.com")
                .check(1, 2);
    }
}
