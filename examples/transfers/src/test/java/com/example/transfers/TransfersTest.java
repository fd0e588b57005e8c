package com.example.transfers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.quorate.api.Codec;
import io.quorate.api.FeedFollower;
import io.quorate.api.Member;
import io.quorate.api.Position;
import io.quorate.api.Replica;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
class TransfersTest {

    private final List<Replica> replicas = new ArrayList<>();
    private final List<String> ports = new ArrayList<>();

    @TempDir Path folder;

    @BeforeEach
    void startReplicas() throws IOException {
        List<String> addresses = freeAddresses(6);
        List<Member> members = Member.voters(addresses.subList(0, 3).toArray(String[]::new));
        ports.addAll(addresses.subList(3, 6));
        for (int i = 0; i < 3; i++) {
            replicas.add(BankReplica.start(i + 1, members, folder.resolve("r" + i), ports.get(i)));
        }
    }

    @AfterEach
    void closeReplicas() {
        replicas.forEach(Replica::close);
    }

    @Test
    void theFileHasEachTransferOnceThroughRestarts() throws Exception {
        Path file = folder.resolve("transfers.txt");
        try (RemoteClient client = RemoteClient.builder(ports).connect()) {
            RemoteGroup<Transfer, Long> bank = client.typed(Transfer.CODEC, Codec.LONG);
            try (FeedFollower first = TransferCopy.follow(bank, file)) {
                while (Files.size(file) == 0) {
                    assertFalse(first.ended().toCompletableFuture().isDone());
                    Thread.sleep(10);
                }
            }
            Teller.main(new String[] {ports.get(0), "ann", "bob", "30"});
            awaitCopy(bank, file, List.of("ann bob 30"));
        }
        Files.writeString(file, "a line that was cut sh", StandardOpenOption.APPEND);
        replicas.get(0).close();

        try (RemoteClient client = RemoteClient.builder(ports).connect()) {
            RemoteGroup<Transfer, Long> bank = client.typed(Transfer.CODEC, Codec.LONG);
            Transfer rent = new Transfer("bob", "eve", 500);
            assertEquals(530, join(bank.submit("rent-for-may", rent)));
            assertEquals(530, join(bank.submit("rent-for-may", rent)));

            Position paid = join(bank.submitWithPosition(new Transfer("eve", "ann", 5))).position();
            long balance = join(bank.queryAt(paid, Bank.BALANCE, "ann")).value();

            assertEquals(975, balance);
            awaitCopy(bank, file, List.of("ann bob 30", "bob eve 500", "eve ann 5"));
        }
    }

    private static void awaitCopy(
            RemoteGroup<Transfer, Long> bank, Path file, List<String> expected) throws Exception {
        try (FeedFollower copy = TransferCopy.follow(bank, file)) {
            while (transfersIn(file).size() < expected.size()) {
                assertFalse(copy.ended().toCompletableFuture().isDone());
                Thread.sleep(10);
            }
        }
        assertEquals(expected, transfersIn(file));
    }

    private static List<String> transfersIn(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.contains(" "))
                .map(line -> line.split(" ", 2)[1])
                .toList();
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static List<String> freeAddresses(int count) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        while (sockets.size() < count) {
            sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        }
        for (ServerSocket socket : sockets) {
            socket.close();
        }
        return sockets.stream().map(socket -> "127.0.0.1:" + socket.getLocalPort()).toList();
    }
}
