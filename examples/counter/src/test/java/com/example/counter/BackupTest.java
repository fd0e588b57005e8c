package com.example.counter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.runtime.restore.Backups;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTest {

    @Test
    void aRestoredCounterContinues(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("monday.backup");
        Path emptyFolder = folder.resolve("new");
        Counter counter = new Counter();
        try (Replica replica = start(folder.resolve("old"), counter)) {
            replica.typed(counter).submit(40L).toCompletableFuture().join();

            replica.admin().backup(file).toCompletableFuture().join();
        }

        Backups.restore(file, emptyFolder);

        Counter restored = new Counter();
        try (Replica replica = start(emptyFolder, restored)) {
            assertEquals(42L, replica.typed(restored).submit(2L).toCompletableFuture().join());
        }
    }

    private static Replica start(Path folder, Counter counter) throws IOException {
        List<Member> members;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            members = Member.voters("127.0.0.1:" + free.getLocalPort());
        }
        return Replica.builder(NodeId.of(1), members, folder, counter)
                .engine("paxos")
                .transport("thrift")
                .start();
    }
}
