package io.quorate.transport.grpc;

import static io.quorate.api.Replicas.CLUSTER;
import static io.quorate.api.Replicas.ONE;
import static io.quorate.api.Replicas.TWO;
import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.quorate.api.Envelope;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.TaskQueue;
import io.quorate.transport.grpc.v1.Beat;
import io.quorate.transport.net.InboundSession;
import io.quorate.transport.net.Inflow;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

class InboundStreamRaceTest {

    @RaceTest(
            @Planted(
                    in = InboundStream.class,
                    right = "handedOverCount.get() == 0 && session",
                    wrong = "handedOver.isEmpty() && session"))
    void batchesAreDeliveredInOrderAndBeforeTheSessionCloses() {
        explore(100, () -> {
            TaskQueue workers = new TaskQueue();
            Session session = new Session();
            Call call = new Call();
            InboundStream stream = new InboundStream(call, new BatchReader(CLUSTER, TWO, ONE, 1), session, workers);
            stream.onMessage(batchOf(1));
            concurrently(
                    () -> {
                        stream.onMessage(batchOf(2));
                        stream.onMessage(batchOf(3));
                        stream.onHalfClose();
                        stream.onComplete();
                    },
                    workers::runAll,
                    () -> stream.end("replaced"));
            workers.runAll();
            check(session.delivered.get() == 3 && session.closes.get() == 1, "all are delivered");
            check(call.closes.get() == 1, "the call is closed once");
        });
    }

    /** A batch of empty envelopes. */
    private static RawBatch batchOf(int size) {
        byte[] bytes = new byte[2 * size];
        for (int i = 0; i < size; i++) {
            bytes[2 * i] = (byte) Wire.ITEMS_TAG;
        }
        return RawBatch.of(bytes);
    }

    /** Expects batches of 1, 2 and 3 envelopes, of which only the second is prompt. */
    private static final class Session implements InboundSession {
        final AtomicInteger delivered = new AtomicInteger();
        final AtomicInteger closes = new AtomicInteger();

        @Override
        public boolean isPrompt(List<Envelope> batch) {
            return batch.size() == 2;
        }

        @Override
        public void deliver(List<Envelope> batch) {
            check(delivered.incrementAndGet() == batch.size(), "batches come in order");
            check(closes.get() == 0, "a newer connection would deliver beside this one");
        }

        @Override
        public void close() {
            closes.incrementAndGet();
        }

        @Override
        public void open(Inflow connection) {}

        @Override
        public void drop(int envelopes) {}
    }

    private static final class Call extends ServerCall<RawBatch, Beat> {
        final AtomicInteger closes = new AtomicInteger();

        @Override
        public void close(Status status, Metadata trailers) {
            closes.incrementAndGet();
        }

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(Beat beat) {}

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public MethodDescriptor<RawBatch, Beat> getMethodDescriptor() {
            throw new UnsupportedOperationException();
        }
    }
}
