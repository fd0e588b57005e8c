package io.quorate.bench.switching;

import io.quorate.bench.cluster.Audit;
import io.quorate.bench.report.Machine;
import io.quorate.bench.stats.Median;
import java.util.List;

/** The results of {@code bench switch}, with one run for each transport. */
record SwitchReport(Machine machine, SwitchOptions options, List<Run> runs) {

    /**
     * The results of one cluster.
     *
     * @param killsUnderWay the kills that happened while a change of engine was in progress
     * @param failures some of the reasons why writes failed
     * @param stretches the measurements of the period before the first change, and of the period after each change
     * @param served the timeline: the number of acknowledged writes in each bucket of 10 ms
     */
    record Run(
            String transport,
            Pauses pauses,
            long killsUnderWay,
            Audit audit,
            List<String> failures,
            List<EngineComparison> comparisons,
            List<ChangeSample> changes,
            List<StretchSample> stretches,
            List<Integer> served) {}

    /**
     * The median and the longest of the pauses that the changes caused.
     *
     * @param betweenChangesMillis the longest pause outside any change, as a baseline for the machine
     */
    record Pauses(double medianMillis, double longestMillis, double betweenChangesMillis) {

        static Pauses of(List<ChangeSample> changes, List<StretchSample> stretches) {
            return new Pauses(
                    Median.of(changes, ChangeSample::pauseMillis),
                    changes.stream()
                            .mapToDouble(ChangeSample::pauseMillis)
                            .max()
                            .orElseThrow(),
                    stretches.stream()
                            .mapToDouble(StretchSample::pauseMillis)
                            .max()
                            .orElseThrow());
        }
    }

    /** Whether every cluster has passed its audit. */
    boolean isExact() {
        return runs.stream().allMatch(run -> run.audit().isExact());
    }

    /** Whether the audits passed, and no write failed unless nodes were killed. */
    boolean isGood() {
        return isExact()
                && (options.kill || runs.stream().allMatch(run -> run.audit().failed() == 0));
    }
}
