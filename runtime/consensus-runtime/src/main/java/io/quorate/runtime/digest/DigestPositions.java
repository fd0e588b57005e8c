package io.quorate.runtime.digest;

/** The positions at which a {@link DigestedStateMachine} pauses. Called on the apply thread. */
public interface DigestPositions {

    /** The last such position that is not above {@code position}; 0 if there is none. */
    long lastUpTo(long position);

    /** The first such position above {@code position}; {@link Long#MAX_VALUE} if there is none. */
    long firstAfter(long position);

    /** Is called while the state is at exactly this position. */
    void reached(long position);
}
