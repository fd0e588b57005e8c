package io.quorate.runtime.core;

import io.quorate.api.Setting;
import io.quorate.api.Settings;

/** The settings for read leases. Every engine that supports leases offers them under these names. */
public final class LeaseSettings {

    private static final String LEASE_READS = "lease_reads";
    private static final String CLOCK_ERROR = "clock_error_percent_max";

    private LeaseSettings() {}

    /**
     * The setting that enables leases.
     *
     * @param condition ends the setting's description: a clause that states what lease reads require of the other nodes
     */
    public static Setting leaseReads(String condition) {
        return Setting.bool(LEASE_READS, false, "Whether a leader may answer reads under a lease; " + condition + ".");
    }

    /** The setting for the maximum clock drift that leases tolerate. */
    public static Setting clockError() {
        return Setting.number(CLOCK_ERROR, 5, 1, 50, "The largest clock drift that leases tolerate.");
    }

    /** Whether leases are on. */
    public static boolean areOn(Settings settings) {
        return settings.bool(LEASE_READS);
    }

    /**
     * A leader's lease as a percentage of the time for which voters promise not to support another leader; 0 if leases
     * are off. The margin allows for a voter's clock running fast while the leader's clock runs slow.
     */
    public static int percent(Settings settings) {
        long error = settings.number(CLOCK_ERROR);
        return areOn(settings) ? (int) (100 * (100 - error) / (100 + error)) : 0;
    }
}
