package io.quorate.kv.client;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import com.google.protobuf.Message;
import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.fake.Answers;
import io.quorate.kv.fake.FakeConnection;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.GetRequest;
import io.quorate.kv.v1.ReadVersionReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

class KvTransactionRaceTest {
    private static final Bytes KEY = Bytes.utf8("key");

    @RaceTest(@Planted(in = KvTransaction.class, right = "synchronized void mutate(", wrong = "void mutate("))
    void aWriteIsEitherCommittedOrRefused() {
        explore(10, () -> {
            Node node = new Node();
            KvTransaction transaction = node.transaction();
            transaction.delete("other", KEY);
            AtomicInteger accepted = new AtomicInteger(1);
            concurrently(
                    () -> {
                        try {
                            transaction.put("default", KEY, KEY);
                            accepted.incrementAndGet();
                        } catch (IllegalStateException committed) {
                            return;
                        }
                    },
                    () -> transaction.commit().join());
            check(node.commit.getMutationsCount() == accepted.get(), "no write is lost");
        });
    }

    @RaceTest(
            @Planted(in = KvTransaction.class, right = "synchronized void addToReadSet(", wrong = "void addToReadSet("))
    void concurrentReadsShareOneVersionAndAllCount() {
        explore(15, () -> {
            Node node = new Node();
            KvTransaction transaction = node.transaction();
            concurrently(
                    () -> {
                        transaction.get("first", KEY);
                        node.reads.give();
                    },
                    () -> transaction.readVersion(),
                    () -> {
                        transaction.addReadConflict(KeyRange.point("second", KEY));
                        transaction.addWriteConflict(KeyRange.point("third", KEY));
                    });
            transaction.commit().join();
            check(node.versions.get() == 1, "one read version");
            check(node.commit.getReadsCount() == 2, "each read counts");
        });
    }

    private static final class Node {
        final AtomicLong versions = new AtomicLong();
        final Answers reads = new Answers();
        volatile io.quorate.kv.v1.Commit commit;

        KvTransaction transaction() {
            return new KvTransaction(new KvClient(new FakeCluster(() -> new FakeConnection(this::answer)).calls));
        }

        private CompletableFuture<? extends Message> answer(Message request) {
            if (request instanceof WriteRequest write) {
                commit = write.getCommit();
                return CompletableFuture.completedFuture(KvMethod.WRITE.reply());
            }
            return request instanceof GetRequest
                    ? reads.later(KvMethod.GET::reply)
                    : CompletableFuture.completedFuture(ReadVersionReply.newBuilder()
                            .setVersion(versions.incrementAndGet())
                            .build());
        }
    }
}
