package io.quorate.runtime.support;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Lets the sessions end a batch once its results are large, since these stay on the heap until the
 * batch has ended. The batch then returns fewer results than it has decisions. Only a caller who
 * offers the other decisions again allows that, and the layers in between pass the results on.
 * Internal.
 *
 * @hidden
 */
public final class ShortBatch {

    /** The limit for a caller that expects a result for each decision. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    /** The result that reaches this size is the last of its batch. */
    public static final long RESULT_BYTES_MAX = 4 << 20;

    private static final ThreadLocal<Boolean> IS_ALLOWED = ThreadLocal.withInitial(() -> false);

    private ShortBatch() {}

    /** Applies the first decisions, and all of them unless their results are large. */
    public static List<Bytes> apply(StateMachine state, List<Decision> decisions) {
        Boolean wasAllowed = IS_ALLOWED.get();
        IS_ALLOWED.set(true);
        try {
            return state.apply(decisions);
        } finally {
            IS_ALLOWED.set(wasAllowed);
        }
    }

    /** Applies all decisions, and drops their results. */
    public static void replay(StateMachine state, List<Decision> decisions) {
        List<Decision> rest = decisions;
        while (!rest.isEmpty()) {
            List<Bytes> results = apply(state, rest);
            rest =
                    hasEndedEarly(rest, results)
                            ? rest.subList(results.size(), rest.size())
                            : List.of();
        }
    }

    /** Whether results are missing because of the size of the others. */
    public static boolean hasEndedEarly(List<Decision> decisions, List<Bytes> results) {
        return results.size() < decisions.size() && bytesOf(results) >= RESULT_BYTES_MAX;
    }

    /** The limit of the batch that this thread applies. */
    public static long resultBytesMax() {
        return IS_ALLOWED.get() ? RESULT_BYTES_MAX : UNLIMITED;
    }

    /**
     * Takes steps through the decisions, at least one, until the results reach a size.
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
        } while (!more.isEmpty() && results.size() < decisions.size() && bytes < bytesMax);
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
