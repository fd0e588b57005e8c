package io.quorate.runtime.repair;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Starts a node after as many repairs as it takes. Internal.
 *
 * @hidden
 */
public final class RepairedStart {

    /**
     * The most attempts to start. The state, the log and the snapshot may each need a repair, and
     * more damage may appear meanwhile.
     */
    private static final int ATTEMPTS_MAX = 8;

    private RepairedStart() {}

    /**
     * Runs {@code start}, and again after the repair of each damage that it reports.
     *
     * @param repair empty if repair is off
     */
    public static <T> T run(Supplier<T> start, Optional<Consumer<ConsensusError.Corrupt>> repair) {
        for (int attempt = 1; ; attempt++) {
            try {
                return start.get();
            } catch (ConsensusException e) {
                if (!(e.error() instanceof ConsensusError.Corrupt damage)
                        || repair.isEmpty()
                        || attempt == ATTEMPTS_MAX) {
                    throw e;
                }
                repair.get().accept(damage);
            }
        }
    }
}
