package io.quorate.kv.protocol.access;

import java.util.List;

/**
 * The record of who destroyed data, administered or was refused, at one node. Never pass it a value, a password or a
 * token. Thread-safe; no method blocks.
 */
public interface AuditLog {

    /** A deletion of at least this many keys in one request is recorded. */
    int LARGE_DELETION_KEYS = 1_000;

    /** Keeps nothing. */
    AuditLog NONE = new AuditLog() {
        @Override
        public void record(Requester who, AuditEvent event) {}

        @Override
        public void refuse(Requester who, Refusal.Reason reason, String action, String object) {}

        @Override
        public List<Refusal> refusals() {
            return List.of();
        }

        @Override
        public void clearRefusals() {}
    };

    void record(Requester who, AuditEvent event);

    /**
     * Records a refused request. Repetitions are counted, and written together.
     *
     * @param action the command or method
     * @param object what the user lacks the right to, such as a key as {@link Grants#text}
     */
    void refuse(Requester who, Refusal.Reason reason, String action, String object);

    /** The latest kinds of refusals in all protocols, the newest first. */
    List<Refusal> refusals();

    /** Empties {@link #refusals}. What was written stays. */
    void clearRefusals();
}
