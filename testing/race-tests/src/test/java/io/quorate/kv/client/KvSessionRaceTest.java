package io.quorate.kv.client;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.fake.FakeConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

class KvSessionRaceTest {

    @RaceTest(@Planted(in = KvSession.class, right = "if (invalid && current == session) {", wrong = "if (invalid) {"))
    void commandsShareOneSessionAlsoAfterItHasExpired() {
        explore(20, () -> {
            Node node = new Node(1);
            KvSession session = node.session();
            concurrently(() -> put(session).join(), () -> put(session).join());
            check(node.sessions.get() == 2, "one session replaces the expired one");
            check(node.sequences.size() == 2 && node.sequences.containsAll(List.of(1L, 2L)), "each once");
        });
    }

    @RaceTest(
            @Planted(
                    in = KvSession.class,
                    right = "Registered session; synchronized (this) { closed = true;",
                    wrong = "Registered session; { closed = true;"))
    void aCloseEndsTheSessionThatACommandOpens() {
        explore(15, () -> {
            Node node = new Node(0);
            KvSession session = node.session();
            concurrently(() -> check(put(session).isDone(), "the command completes"), () -> session.close());
            check(node.ended.get() == node.sessions.get(), "no session stays open");
        });
    }

    private static CompletableFuture<Long> put(KvSession session) {
        return session.put("default", Bytes.utf8("key"), Bytes.EMPTY);
    }

    private static final class Node {
        final AtomicLong sessions = new AtomicLong();
        final AtomicLong ended = new AtomicLong();
        final Queue<Long> sequences = new ConcurrentLinkedQueue<>();
        private final long expiredSession;

        Node(long expiredSession) {
            this.expiredSession = expiredSession;
        }

        KvSession session() {
            return new KvSession(
                    new FakeCluster(() -> new FakeConnection(request -> write((WriteRequest) request))).calls,
                    Duration.ofMinutes(1));
        }

        private CompletableFuture<WriteReply> write(WriteRequest request) {
            WriteReply.Builder reply = WriteReply.newBuilder();
            if (request.hasOpenSession()) {
                reply.setVersion(sessions.incrementAndGet());
            } else if (request.hasEndSession()) {
                ended.incrementAndGet();
            } else if (request.getSession().getSession() == expiredSession) {
                return CompletableFuture.failedFuture(KvFailure.answer(KvErrorCode.SESSION_EXPIRED, "", false));
            } else {
                sequences.add(request.getSession().getSequence());
            }
            return CompletableFuture.completedFuture(reply.build());
        }
    }
}
