package io.quorate.server.forward;

/** The failure of a forwarded call that its receiver has not answered. */
public final class NoAnswer extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean wasSent;

    NoAnswer(String reason, boolean wasSent) {
        super(reason, null, false, false);
        this.wasSent = wasSent;
    }

    /** Whether the call has left this node, so that it may have run, or may still run. */
    public boolean wasSent() {
        return wasSent;
    }
}
