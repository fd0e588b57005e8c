package io.quorate.kv.protocol.batch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.ProgramCall;
import io.quorate.kv.v1.SessionCall;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.support.Burst;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The session of writes, on a service that answers when the test lets it. */
class ProgramCallsTest {

    private final Batch batch = new Batch();

    private final HeldService service = new HeldService();
    private final ProgramCalls calls = new ProgramCalls(service, service);

    @Test
    void queryIsSentInABurst() {
        calls.query(ProgramCall.getDefaultInstance());

        assertThat(service.wasInBurst).isTrue();
    }

    @Test
    void firstWriteUsesThePreparedSession() {
        calls.prepareWrites();
        service.answer(0, 7);

        calls.write(batch);

        assertThat(service.sessionOf(1)).isEqualTo(numbered(7, 1));
    }

    @Test
    void writeDoesNotWaitForThePreparedSession() {
        calls.prepareWrites();
        calls.write(batch);
        service.answer(1, 8);

        assertThat(service.sessionOf(2)).isEqualTo(numbered(8, 1));
    }

    @Test
    void preparedSessionDoesNotReplaceOneInUse() {
        calls.prepareWrites();
        calls.write(batch);
        service.answer(1, 8);
        service.answer(0, 7);
        service.answer(2, 9);

        calls.write(batch);

        assertThat(service.sessionOf(3)).isEqualTo(numbered(8, 2));
    }

    /** Sends the batch in the session 7, as the service's request 1. */
    private CompletionStage<ByteString> sendInSession() {
        CompletionStage<ByteString> write = calls.write(batch);
        service.answer(0, 7);
        return write;
    }

    @Test
    void refusedWriteIsRepeatedWithoutItsAbandonedRequestsUnderANewNumber() {
        sendInSession();
        batch.abandoned.add("a");

        service.fail(1, false);
        service.timer.run();

        assertThat(service.requests.get(2).getProgramCall().getProgram()).isEqualTo("b");
        assertThat(service.sessionOf(2)).isEqualTo(numbered(7, 2));
    }

    @Test
    void writeThatMayHaveRunIsRepeatedUnchanged() {
        sendInSession();
        batch.abandoned.add("a");

        service.fail(1, true);
        service.timer.run();
        service.fail(2, false);
        service.timer.run();

        assertThat(service.requests.subList(1, 4)).containsOnly(service.requests.get(1));
    }

    @Test
    void lateWriteIsNotSentAgain() {
        CompletionStage<ByteString> write = sendInSession();

        for (int second = 1; second < 10; second++) {
            service.nanos = TimeUnit.SECONDS.toNanos(second);
            service.timer.run();
        }
        service.answer(1, 8);

        assertThat(service.requests).hasSize(2);
        assertThat(write).isCompleted();
    }

    /** In one session, the second write would acknowledge the first, which then could not run. */
    @Test
    void overlappingWritesHaveASessionEach() {
        sendInSession();
        calls.write(new Batch());
        service.answer(2, 8);
        service.answer(1, 9);

        calls.write(new Batch());

        assertThat(service.sessionOf(3)).isEqualTo(numbered(8, 1));
        assertThat(service.sessionOf(4)).isEqualTo(numbered(7, 2));
    }

    @Test
    void batchesAreAQuarterOfWhatHasSucceededLately() {
        int limit = 512 << 10;
        assertThat(calls.writeBytesMax(limit)).isEqualTo(128 << 10);
        batch.requests.add("c".repeat(1 << 20));
        sendInSession();
        assertThat(calls.mayOverlapWrites()).isFalse();

        service.answer(1, 8);

        assertThat(calls.writeBytesMax(limit)).isBetween(256 << 10, 257 << 10);
        assertThat(calls.writeBytesMax(1_000)).isEqualTo(1_000);
        service.nanos += TimeUnit.SECONDS.toNanos(10);
        assertThat(calls.writeBytesMax(limit)).isEqualTo(128 << 10);
    }

    /** One after the other, they would take longer over a long link than clients wait. */
    @Test
    void sessionsThatWereGivenUpEndInOneRoundTripBesideTheOpeningOfTheNext() {
        List<Batch> given = List.of(new Batch(), new Batch());
        given.forEach(calls::write);
        service.answer(0, 7);
        service.answer(1, 8);
        for (int i = 0; i < given.size(); i++) {
            given.get(i).abandoned.addAll(List.of("a", "b"));
            service.fail(2 + i, true);
            service.timer.run();
        }

        calls.write(new Batch());
        assertThat(service.requests.subList(4, 6))
                .extracting(request -> request.getEndSession().getSession())
                .containsExactly(7L, 8L);
        assertThat(service.requests.get(6).hasOpenSession()).isTrue();

        service.answer(6, 9);
        service.answer(4, 10);
        assertThat(service.requests).hasSize(7);
        service.answer(5, 11);
        assertThat(service.sessionOf(7)).isEqualTo(numbered(9, 1));
    }

    @Test
    void writeOutlastsTheTimeoutOfAnEndThatBeganEarlier() {
        sendInSession();
        service.fail(1, true);
        batch.abandoned.addAll(List.of("a", "b"));
        service.timer.run();
        Runnable timeoutOfTheEnd = service.timer;
        service.nanos = TimeUnit.SECONDS.toNanos(10);

        calls.write(new Batch());
        service.answer(3, 8);
        timeoutOfTheEnd.run();

        assertThat(service.requests).hasSize(5);
        assertThat(service.requests.get(4).getEndSession().getSession()).isEqualTo(7);
        service.answer(4, 9);
        assertThat(service.sessionOf(5)).isEqualTo(numbered(8, 1));
    }

    @Test
    void writeWaitsUntilNoneThatWasGivenUpCanRun() {
        sendInSession();
        calls.write(new Batch());
        service.answer(2, 8);
        service.fail(1, true);
        batch.abandoned.addAll(List.of("a", "b"));
        service.timer.run();
        service.answer(3, 9);

        calls.write(new Batch());
        assertThat(service.requests).hasSize(5);
        assertThat(service.requests.get(4).getEndSession().getSession()).isEqualTo(7);

        service.answer(4, 10);
        assertThat(service.sessionOf(5)).isEqualTo(numbered(8, 2));
    }

    @Test
    void writeThatNobodyAwaitsIsNotRepeated() {
        CompletionStage<ByteString> write = sendInSession();
        batch.abandoned.addAll(List.of("a", "b"));

        service.fail(1, true);
        service.timer.run();

        assertThat(service.requests).filteredOn(WriteRequest::hasProgramCall).hasSize(1);
        assertThat(service.requests.get(2).getEndSession().getSession()).isEqualTo(7);
        assertThat(write.handle(
                        (reply, failure) -> KvFailure.of(failure).detail().getOutcomeUnknown()))
                .isCompletedWithValue(true);
    }

    @Test
    void writeThatNobodyAwaitsStillGetsTheReplyToItsAttempt() {
        CompletionStage<ByteString> write = sendInSession();
        batch.abandoned.addAll(List.of("a", "b"));

        service.timer.run();
        service.answer(1, 8);

        assertThat(service.requests).hasSize(2);
        assertThat(write).isCompleted();
    }

    @Test
    void writeThatNobodyAwaitsDoesNotHoldUpOthersAtAHangingLeader() {
        CompletionStage<ByteString> write = sendInSession();
        batch.abandoned.addAll(List.of("a", "b"));

        service.nanos = TimeUnit.SECONDS.toNanos(2);
        service.timer.run();

        assertThat(write).isCompletedExceptionally();
    }

    /** Two requests, whose names stand in place of the program's. */
    private static final class Batch implements BatchedWrite {
        final List<String> requests = new ArrayList<>(List.of("a", "b"));
        final List<String> abandoned = new ArrayList<>();

        @Override
        public ProgramCall call() {
            return ProgramCall.newBuilder()
                    .setProgram(String.join("", requests))
                    .build();
        }

        @Override
        public boolean dropAbandoned() {
            return requests.removeAll(abandoned);
        }

        @Override
        public boolean isAbandoned() {
            return abandoned.containsAll(requests);
        }
    }

    private static SessionCall numbered(long session, long sequence) {
        return SessionCall.newBuilder()
                .setSession(session)
                .setSequence(sequence)
                .setAcknowledged(sequence - 1)
                .build();
    }

    /** Also a loop that runs tasks at once, and whose time stands still. */
    private static final class HeldService implements KvService, CallLoop {
        private final List<WriteRequest> requests = new ArrayList<>();
        private final List<CompletableFuture<Message>> replies = new ArrayList<>();

        private long nanos;
        private boolean wasInBurst;

        /** The task that was scheduled last. */
        private Runnable timer = () -> {};

        void fail(int request, boolean isUnknown) {
            replies.get(request).completeExceptionally(KvFailure.answer(KvErrorCode.UNAVAILABLE, "", isUnknown));
        }

        void answer(int request, long version) {
            replies.get(request)
                    .complete(WriteReply.newBuilder().setVersion(version).build());
        }

        SessionCall sessionOf(int request) {
            return requests.get(request).getSession();
        }

        // Only writes are answered.
        @SuppressWarnings("unchecked")
        @Override
        public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
            CompletableFuture<Message> reply = new CompletableFuture<>();
            wasInBurst = Burst.atEnd(() -> {});
            if (request instanceof WriteRequest write) {
                requests.add(write);
                replies.add(reply);
            }
            return (CompletionStage<A>) reply;
        }

        @Override
        public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public Future<?> schedule(Runnable task, long delay, TimeUnit unit) {
            timer = task;
            return new CompletableFuture<>();
        }

        @Override
        public long nanoTime() {
            return nanos;
        }
    }
}
