package io.quorate.kv.client;

import io.quorate.admin.v1.BackupPart;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvSink;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Passes the parts of a backup from the network thread to the thread that waits for them. */
final class BackupParts implements KvSink<BackupPart> {

    /** The number of parts that may be in flight or queued. */
    static final int PARTS_MAX = 8;

    private sealed interface Event permits Arrived, Failed {

        /**
         * The part that arrived; empty at the end of the stream.
         *
         * @throws KvFailure if the stream failed
         */
        Optional<BackupPart> part();
    }

    private record Arrived(Optional<BackupPart> part) implements Event {}

    private record Failed(KvFailure why) implements Event {
        @Override
        public Optional<BackupPart> part() {
            throw why;
        }
    }

    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();

    @Override
    public boolean hasRoom() {
        return true;
    }

    @Override
    public void send(BackupPart part) {
        events.add(new Arrived(Optional.of(part)));
    }

    @Override
    public void end() {
        events.add(new Arrived(Optional.empty()));
    }

    @Override
    public void fail(KvFailure failure) {
        events.add(new Failed(failure));
    }

    /**
     * Waits for the next part; returns empty at the end of the stream.
     *
     * @param onSilence runs each time that nothing has arrived for the timeout; it may throw to
     *     stop the wait
     */
    Optional<BackupPart> next(Duration timeout, Runnable onSilence) {
        try {
            Event event = events.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
            while (event == null) {
                onSilence.run();
                event = events.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
            }
            return event.part();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Calls.closedException();
        }
    }
}
