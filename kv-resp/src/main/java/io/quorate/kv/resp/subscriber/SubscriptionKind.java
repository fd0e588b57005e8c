package io.quorate.kv.resp.subscriber;

/**
 * What a client subscribes to: a channel, a pattern or a shard channel. Each kind has its own
 * namespace, commands and messages.
 */
public enum SubscriptionKind {
    CHANNEL(""),
    PATTERN("p"),
    SHARD_CHANNEL("s");

    private final String prefix;

    SubscriptionKind(String prefix) {
        this.prefix = prefix;
    }

    /**
     * Adds this kind's prefix to {@code subscribe}, {@code unsubscribe} or {@code message}, giving
     * for example {@code psubscribe}.
     */
    public String word(String plain) {
        return prefix + plain;
    }
}
