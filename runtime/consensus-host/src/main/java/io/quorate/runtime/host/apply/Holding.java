package io.quorate.runtime.host.apply;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.runtime.support.ShortBatch;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A state machine that may stop before a decision, and take it later. Meanwhile the engine runs, and the state can be
 * read. Internal.
 *
 * @hidden
 */
public interface Holding {

    /**
     * The results of the first decisions of a batch. Internal.
     *
     * @param release completes when the other decisions should be offered again; null if there are none
     * @hidden
     */
    record Applied(List<Bytes> results, @Nullable CompletionStage<?> release) {}

    /** As {@link StateMachine#apply}, up to the first decision that must wait. */
    Applied applyUntilHeld(List<Decision> decisions);

    /** Whether the wait may last until an operator acts. Any thread may call this. */
    boolean awaitsVerdict();

    /** The decisions that have results, for the layers beneath one of these. */
    static List<Decision> applied(List<Decision> decisions, List<Bytes> results) {
        return results.size() < decisions.size() ? decisions.subList(0, results.size()) : decisions;
    }

    /** {@link #applyUntilHeld} for any state machine. */
    static Applied apply(StateMachine state, List<Decision> decisions) {
        if (state instanceof Holding holding) {
            return holding.applyUntilHeld(decisions);
        }
        ShortBatch batch = ShortBatch.apply(state, decisions);
        return new Applied(batch.results(), batch.hasEndedEarly() ? CompletableFuture.completedStage(true) : null);
    }
}
