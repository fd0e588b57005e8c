package io.quorate.server.kv;

/** The cause of a refusal for a full disk, if it is the namespace's quota that is full. */
public final class QuotaFullException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public QuotaFullException() {
        super("the quota is full", null, false, false);
    }
}
