package io.quorate.kv.protocol;

/** The receiver's handle on a stream of replies, for flow control and cancellation. Thread-safe. */
public interface KvStream {

    /** A handle that does nothing, for a stream that has already ended. */
    KvStream NOTHING = new KvStream() {
        @Override
        public void wake() {}

        @Override
        public void cancel() {}
    };

    /** Asks the sender for one more reply. */
    void wake();

    /** Cancels the stream. */
    void cancel();
}
