package io.quorate.bench.switching;

import io.quorate.bench.report.Machine;
import java.util.List;

/**
 * The results of the benchmark.
 *
 * @param machine where it ran
 * @param options its options
 * @param runs one for each transport
 */
public record SwitchReport(Machine machine, SwitchOptions options, List<SwitchRun> runs) {

    /** Whether the nodes of every cluster hold what the client was told. */
    public boolean isExact() {
        return runs.stream().allMatch(run -> run.audit().isExact());
    }

    /** Whether it is exact, and no call failed unless nodes were killed. */
    public boolean isGood() {
        return isExact()
                && (options.kill() || runs.stream().allMatch(run -> run.audit().failed() == 0));
    }
}
