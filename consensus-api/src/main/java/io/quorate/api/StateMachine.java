package io.quorate.api;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * The replicated part of a group: a deterministic function from decisions to state and results.
 *
 * <p>{@link #apply}, {@link #prepareSnapshot}, {@link #restore}, {@link #lastApplied} and {@link #close} are called by
 * one thread at a time, the group's apply thread; no other method is called while one of them runs. The implementation
 * synchronizes reads by other threads.
 */
public interface StateMachine extends AutoCloseable {

    /**
     * The position of the newest decision that this state contains, 0 if it has none.
     *
     * <p>The state and this position must change atomically: the state contains exactly the decisions up to this
     * position, even after a crash. A crash may roll both back, but never below the position of the last snapshot whose
     * {@link StateSnapshot#writeTo} returned. The engine continues from here, and never applies this position or an
     * earlier one again.
     */
    long lastApplied();

    /**
     * Applies decisions, in order. Positions are strictly increasing and greater than {@link #lastApplied}.
     *
     * <p>The results are a function of the state and the commands alone: no clock, no randomness, no local setting. An
     * invalid command must not cause an exception; it needs a result too, the same on every replica.
     *
     * @return one result for each decision, in their order
     * @throws RuntimeException if the state cannot be stored, for example on a full disk. The group then stops on this
     *     node; nothing is applied again before a restart
     */
    List<Bytes> apply(List<Decision> decisions);

    /**
     * Reports that all positions after {@link #lastApplied} up to {@code position} are decided, and have no command to
     * apply. Storing the position is optional; it only saves the engine work at a restart.
     */
    default void skipTo(long position) {}

    /**
     * Captures the current state for a snapshot. Runs on the apply thread, so it must be quick; the bytes are written
     * later, concurrently with new {@link #apply} calls.
     */
    StateSnapshot prepareSnapshot();

    /**
     * Replaces the entire state with one that {@link StateSnapshot#writeTo} wrote.
     *
     * <p>This must be atomic: when it returns, the state is that of the snapshot, with this state machine's usual
     * durability, and {@link #lastApplied} is {@code position}; when it throws, the state has not changed.
     *
     * @param position the position of the snapshot
     * @param in the bytes, checked by the engine; not closed here
     * @throws IOException if reading or storing fails, or the bytes are not a valid state
     */
    void restore(long position, InputStream in) throws IOException;

    @Override
    void close();
}
