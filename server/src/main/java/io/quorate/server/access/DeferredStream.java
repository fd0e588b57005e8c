package io.quorate.server.access;

import io.quorate.kv.protocol.KvStream;
import org.jspecify.annotations.Nullable;

/** A stream that opens later. Until then, it keeps its receiver's requests. Thread-safe. */
final class DeferredStream implements KvStream {

    private @Nullable KvStream opened;
    private int wakes;
    private boolean isCancelled;

    void follow(KvStream stream) {
        int missed;
        boolean ends;
        synchronized (this) {
            opened = stream;
            missed = wakes;
            ends = isCancelled;
        }
        if (ends) {
            stream.cancel();
            return;
        }
        for (int i = 0; i < missed; i++) {
            stream.wake();
        }
    }

    @Override
    public void wake() {
        KvStream stream;
        synchronized (this) {
            stream = opened;
            if (stream == null) {
                wakes++;
                return;
            }
        }
        stream.wake();
    }

    @Override
    public void cancel() {
        KvStream stream;
        synchronized (this) {
            isCancelled = true;
            stream = opened;
        }
        if (stream != null) {
            stream.cancel();
        }
    }
}
