package io.quorate.runtime.support;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lets the sessions end a batch once its results are large, since these stay on the heap until the batch has ended. The
 * batch then returns fewer results than it has decisions. Only a caller who offers the other decisions again allows
 * that, and the layers in between pass the results on. Internal.
 *
 * @hidden
 */
public final class ShortBatch {

    /** The limit for a caller that expects a result for each decision. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    /** The result that reaches this size is the last of its batch. */
    public static final long RESULT_BYTES_MAX = 4 << 20;

    /** Null outside a batch that may be short. */
    private static final ThreadLocal<@Nullable ShortBatch> CURRENT = new ThreadLocal<>();

    private List<Bytes> results = List.of();
    private boolean hasEndedEarly;

    /** The size of the results in whose place the batch returns a short answer. */
    private long withheldBytes;

    private ShortBatch() {}

    /** Applies the first decisions, and all of them unless their results are large. */
    public static ShortBatch apply(StateMachine state, List<Decision> decisions) {
        ShortBatch outer = CURRENT.get();
        ShortBatch batch = new ShortBatch();
        CURRENT.set(batch);
        try {
            batch.results = state.apply(decisions);
        } finally {
            CURRENT.set(outer);
        }
        batch.hasEndedEarly = batch.results.size() < decisions.size()
                && bytesOf(batch.results) + batch.withheldBytes >= RESULT_BYTES_MAX;
        return batch;
    }

    public List<Bytes> results() {
        return results;
    }

    /** Whether results are missing because of the size of the others. */
    public boolean hasEndedEarly() {
        return hasEndedEarly;
    }

    /** Applies all decisions, and drops their results. */
    public static void replay(StateMachine state, List<Decision> decisions) {
        List<Decision> rest = decisions;
        while (!rest.isEmpty()) {
            ShortBatch batch = apply(state, rest);
            rest = batch.hasEndedEarly ? rest.subList(batch.results.size(), rest.size()) : List.of();
        }
    }

    /** The limit of the batch that this thread applies. */
    public static long resultBytesMax() {
        return CURRENT.get() == null ? UNLIMITED : RESULT_BYTES_MAX;
    }

    /** Counts a result that this thread's batch does not return. The feed still holds it. */
    public static void onWithheld(int bytes) {
        ShortBatch batch = CURRENT.get();
        if (batch != null) {
            batch.withheldBytes += bytes;
        }
    }

    /** Whether results of this size reach a limit, with those that the batch has withheld. */
    public static boolean reaches(long bytes, long bytesMax) {
        ShortBatch batch = CURRENT.get();
        return bytes + (batch == null ? 0 : batch.withheldBytes) >= bytesMax;
    }

    /**
     * Takes steps through the decisions, at least one, until the results reach a size, with those that the batch has
     * withheld.
     *
     * @param step gets the remaining decisions, and returns the results of the first ones
     */
    public static List<Bytes> inSteps(
            List<Decision> decisions, long bytesMax, Function<List<Decision>, List<Bytes>> step) {
        List<Bytes> results = new ArrayList<>(decisions.size());
        long bytes = 0;
        List<Bytes> more;
        do {
            more = step.apply(decisions.subList(results.size(), decisions.size()));
            results.addAll(more);
            bytes += bytesOf(more);
        } while (!more.isEmpty() && results.size() < decisions.size() && !reaches(bytes, bytesMax));
        return results;
    }

    public static long bytesOf(List<Bytes> results) {
        long bytes = 0;
        for (Bytes result : results) {
            bytes += result.size();
        }
        return bytes;
    }
}
