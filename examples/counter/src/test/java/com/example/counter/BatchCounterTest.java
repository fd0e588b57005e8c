package com.example.counter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class BatchCounterTest {

    @Test
    void countsOnAfterAMalformedCommand(@TempDir Path folder) throws InterruptedException {
        BatchCounter counter = new BatchCounter();
        try (Replica replica =
                Replica.builder(NodeId.of(1), Member.voters("batch-counter"), folder, counter)
                        .engine("raft")
                        .transport("inmemory")
                        .start()) {
            replica.found();
            replica.awaitLeader(Duration.ofMinutes(1));

            assertEquals(Bytes.EMPTY, propose(replica, Bytes.utf8("?")));
            assertEquals(Codec.LONG.encode(5L), propose(replica, Codec.LONG.encode(5L)));
            assertEquals(5, replica.read(counter::value).toCompletableFuture().join());
        }
    }

    private static Bytes propose(Replica replica, Bytes command) {
        return replica.propose(command).toCompletableFuture().join().orElseThrow().result();
    }
}
