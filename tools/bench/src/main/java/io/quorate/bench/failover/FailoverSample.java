package io.quorate.bench.failover;

import java.util.List;
import java.util.Locale;

/**
 * The measurements of one kill of a leader. Times count from just before the kill.
 *
 * @param killed the ID of the killed leader
 * @param successor the ID of the next leader
 * @param goneMillis when the killed process had exited
 * @param electedMillis when another node was seen to lead; the nodes are polled every 20 ms
 * @param firstServedMillis the first acknowledgement of a write that began after the process exited
 * @param outageFromMillis when the longest time without an acknowledgement began; negative, or slightly positive if a
 *     response was already in flight
 * @param outageMillis the length of that time
 * @param caughtUpMillis the time from the restart until the node had applied everything that was decided when it first
 *     responded
 * @param acknowledged the acknowledged writes of the round
 * @param unknown the writes of the round with an unknown outcome
 * @param refused the refused writes of the round
 * @param servedFromMillis the time of the first bucket of {@code served}; negative
 * @param served the number of acknowledged writes in each bucket of 10 ms
 */
record FailoverSample(
        FailoverReport.Case combination,
        int round,
        int killed,
        int successor,
        double goneMillis,
        double electedMillis,
        double firstServedMillis,
        double outageFromMillis,
        double outageMillis,
        double caughtUpMillis,
        long acknowledged,
        long unknown,
        long refused,
        long servedFromMillis,
        List<Integer> served) {

    /** The sample as one line of progress output. */
    String describe() {
        return String.format(
                Locale.ROOT,
                "%s: killed node %d; node %d leads after %.0f ms and serves after %.0f ms;"
                        + " back and caught up within %.0f ms",
                combination,
                killed,
                successor,
                electedMillis,
                firstServedMillis,
                caughtUpMillis);
    }
}
