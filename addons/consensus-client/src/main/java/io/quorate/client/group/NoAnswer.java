package io.quorate.client.group;

import io.quorate.calls.Failure;

/** The failure of an attempt that the replica has not answered. */
public final class NoAnswer extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Failure.Kind kind;
    private final boolean wasSent;

    /** Where the next attempt should go; empty for any replica. */
    private final String leader;

    private NoAnswer(Failure.Kind kind, String message, boolean wasSent, String leader) {
        super(message, null, false, false);
        this.kind = kind;
        this.wasSent = wasSent;
        this.leader = leader;
    }

    /**
     * The connection has failed.
     *
     * @param wasSent whether the request may have reached the replica
     */
    public static NoAnswer broken(String endpoint, String reason, boolean wasSent) {
        return new NoAnswer(Failure.Kind.BROKEN, endpoint + " did not answer (" + reason + ")", wasSent, "");
    }

    static NoAnswer silent(String endpoint) {
        return new NoAnswer(Failure.Kind.SILENT, endpoint + " did not answer in time", true, "");
    }

    static NoAnswer behind(String endpoint, String leader) {
        return new NoAnswer(Failure.Kind.SILENT, endpoint + " has not caught up with " + leader, true, leader);
    }

    Failure toFailure() {
        return new Failure(kind, String.valueOf(getMessage()), wasSent, true, leader, null, this);
    }
}
