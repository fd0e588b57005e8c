package io.quorate.kv.resp.program.pubsub;

import io.quorate.kv.resp.program.wire.RespError;

/**
 * What a client subscribes to: a channel, a pattern or a shard channel. Each kind has its own namespace, commands and
 * messages.
 */
public enum SubscriptionKind {
    CHANNEL("", 'c'),
    PATTERN("p", 'p'),
    SHARD_CHANNEL("s", 's');

    private final String prefix;
    private final char letter;

    SubscriptionKind(String prefix, char letter) {
        this.prefix = prefix;
        this.letter = letter;
    }

    /** The letter that stands for this kind in the log and in the store. */
    public char letter() {
        return letter;
    }

    static SubscriptionKind ofLetter(String text) {
        for (SubscriptionKind kind : values()) {
            if (text.equals(String.valueOf(kind.letter))) {
                return kind;
            }
        }
        throw RespError.syntax();
    }

    /**
     * Adds this kind's prefix to {@code subscribe}, {@code unsubscribe} or {@code message}, giving for example
     * {@code psubscribe}.
     */
    public String word(String plain) {
        return prefix + plain;
    }
}
