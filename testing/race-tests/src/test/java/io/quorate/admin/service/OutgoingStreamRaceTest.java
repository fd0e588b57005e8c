package io.quorate.admin.service;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.io.IOException;

class OutgoingStreamRaceTest {

    @RaceTest(@Planted(in = OutgoingStream.class, right = "void wake() { notifyAll();", wrong = "void wake() {"))
    void aSenderWakesForRoomAndForACancellation() {
        explore(60, () -> {
            Sink sink = new Sink();
            OutgoingStream<String> stream = new OutgoingStream<>(sink);
            concurrently(() -> stream.send("first"), () -> {
                sink.hasRoom = true;
                stream.wake();
            });
            concurrently(stream::cancel, stream::isCancelled, () -> {
                try {
                    stream.send("second");
                } catch (IOException e) {
                    check(stream.isCancelled(), "the receiver has gone");
                }
            });
        });
    }

    /** Has room for one reply at a time. */
    private static final class Sink implements ReplySink<String> {
        volatile boolean hasRoom;

        @Override
        public boolean hasRoom() {
            return hasRoom;
        }

        @Override
        public void send(String reply) {
            check(hasRoom, "there is room");
            hasRoom = false;
        }

        @Override
        public void end() {}

        @Override
        public void fail(Throwable failure) {}
    }
}
