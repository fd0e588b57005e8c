package io.quorate.transport.net;

/** Thrown if a node that connects is not admitted. The message is the reason to send to it. */
public final class CallerRefusedException extends Exception {

    private static final long serialVersionUID = 1;

    CallerRefusedException(String reason) {
        super(reason, null, false, false);
    }

    /** The reason for the refusal. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
