package io.quorate.bench.switching;

import io.quorate.bench.stats.Median;
import java.util.List;

/**
 * The results of one cluster.
 *
 * @param transport its transport's name
 * @param pauses over all changes
 * @param killsUnderWay kills that came while a change was under way
 * @param audit what became of the writes
 * @param failures some of the reasons for which calls failed
 * @param comparisons the engines side by side
 * @param changes each change
 * @param stretches the stretch before the first change, and the one after each
 * @param served the timeline: how many writes were acknowledged in each 10 ms
 */
public record SwitchRun(
        String transport,
        Pauses pauses,
        long killsUnderWay,
        Audit audit,
        List<String> failures,
        List<EngineComparison> comparisons,
        List<ChangeSample> changes,
        List<StretchSample> stretches,
        List<Integer> served) {

    /**
     * Times in which no write was acknowledged.
     *
     * @param medianMillis the median of the changes' pauses
     * @param longestMillis the longest of them
     * @param betweenChangesMillis the longest in the stretches, which shows the machine's share
     */
    public record Pauses(double medianMillis, double longestMillis, double betweenChangesMillis) {

        static Pauses of(List<ChangeSample> changes, List<StretchSample> stretches) {
            return new Pauses(
                    Median.of(changes, ChangeSample::pauseMillis),
                    changes.stream().mapToDouble(ChangeSample::pauseMillis).max().orElseThrow(),
                    stretches.stream().mapToDouble(StretchSample::pauseMillis).max().orElseThrow());
        }
    }
}
