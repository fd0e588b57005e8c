package io.quorate.runtime.host.apply;

import io.quorate.api.StateMachine;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The data that a state on disk may have at position 0, and that no command brings. Internal.
 *
 * @hidden
 */
public interface InitialData {

    /**
     * A state machine that wraps one which may have such data. Internal.
     *
     * @hidden
     */
    interface Source {
        Optional<InitialData> initialData();
    }

    static Optional<InitialData> of(StateMachine state) {
        return state instanceof Source source ? source.initialData() : Optional.empty();
    }

    /** Completes once this replica may apply position 1 to its data; never if they differ from the other founders'. */
    CompletionStage<Void> confirm();
}
