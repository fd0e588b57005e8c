package io.quorate.server.status;

/**
 * How much of its quota a namespace has used.
 *
 * @param quota 0 for none
 */
public record QuotaUse(long bytes, long quota) {
    private static final double NEARLY_FULL = 0.9;

    public boolean isFull() {
        return quota > 0 && bytes > quota;
    }

    /** Whether operators are told of it. A full quota is nearly full too. */
    public boolean isNearlyFull() {
        return quota > 0 && bytes >= NEARLY_FULL * quota;
    }

    /** The problem of a namespace whose quota {@link #isNearlyFull}. */
    public String problem(String namespace) {
        return "namespace %s has %s its quota of %s"
                .formatted(namespace, isFull() ? "used up" : "nearly used up", quotaText());
    }

    public String quotaText() {
        return quota % (1 << 20) == 0 ? (quota >> 20) + " MiB" : quota + " bytes";
    }
}
