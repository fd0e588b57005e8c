package io.quorate.cli.demo;

import io.quorate.api.Provider;
import io.quorate.api.Providers;
import java.util.ServiceLoader;

/**
 * A kind of client load for {@code quorate demo}, with a check of the guarantees that it tests. Found by
 * {@link ServiceLoader}.
 */
public interface Workload extends Provider {

    /** The guarantee that a successful run has shown, as a clause for the final report. */
    String promise();

    /**
     * Creates a run of this workload.
     *
     * @param ops how many operations
     * @param seed the seed of keys and values
     */
    Load load(int ops, long seed);

    /**
     * Creates a run that also records its transactions in a history.
     *
     * @throws IllegalArgumentException if the workload records none
     */
    default Load load(int ops, long seed, History history) {
        throw new IllegalArgumentException("the workload " + name() + " records no history; leave out --history");
    }

    /** All workloads on the class path. */
    static Providers<Workload> all() {
        return Providers.load("workload", ServiceLoader.load(Workload.class));
    }
}
