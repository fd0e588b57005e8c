package io.quorate.api;

/**
 * How far a snapshot, a digest or a backup of one replica has come.
 *
 * @param step what the replica does, for people, such as "saves its state"
 * @param bytes what that step has written or hashed so far
 * @param ticks changes whenever the operation advances, or the work that it waits for
 */
public record OperationProgress(Kind kind, String step, long bytes, long ticks) {

    /** The operations that take longer with a larger state. */
    public enum Kind {
        SNAPSHOT,
        DIGEST,
        BACKUP
    }
}
