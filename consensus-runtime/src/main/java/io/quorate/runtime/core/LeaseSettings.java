package io.quorate.runtime.core;

import io.quorate.api.Setting;
import io.quorate.api.Settings;

/** The settings of leases, which every engine that has leases offers under the same names. */
public final class LeaseSettings {

    private static final String LEASE_READS = "lease_reads";
    private static final String CLOCK_ERROR = "clock_error_percent_max";

    private LeaseSettings() {}

    /**
     * Turns leases on.
     *
     * @param condition the condition on the other nodes, as a clause
     */
    public static Setting leaseReads(String condition) {
        return Setting.bool(
                LEASE_READS,
                false,
                "Whether a leader may answer reads under a lease; " + condition + ".");
    }

    /** Bounds how wrong clocks may go. */
    public static Setting clockError() {
        return Setting.number(
                CLOCK_ERROR, 5, 1, 50, "The largest clock drift that leases tolerate.");
    }

    /** Whether leases are on. */
    public static boolean areOn(Settings settings) {
        return settings.bool(LEASE_READS);
    }

    /**
     * How much of the promised time a leader relies on, in percent: the clock of a voter may go too
     * fast, and that of the leader too slow. 0 if leases are off.
     */
    public static int percent(Settings settings) {
        long error = settings.number(CLOCK_ERROR);
        return areOn(settings) ? (int) (100 * (100 - error) / (100 + error)) : 0;
    }
}
