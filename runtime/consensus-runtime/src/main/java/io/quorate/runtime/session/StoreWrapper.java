package io.quorate.runtime.session;

import io.quorate.api.StateMachine;
import io.quorate.api.TransactionalStateMachine;
import org.jspecify.annotations.Nullable;

/**
 * A state machine that a test puts around the application's, whose store must still get its upgrades. Internal.
 *
 * @hidden
 */
public interface StoreWrapper {

    StateMachine wrapped();

    /** The state machine with a store that {@code state} is or wraps; null if there is none. */
    static @Nullable TransactionalStateMachine<?, ?, ?> storeOf(StateMachine state) {
        StateMachine own = state instanceof StoreWrapper wrapper ? wrapper.wrapped() : state;
        return own instanceof TransactionalStateMachine<?, ?, ?> stored ? stored : null;
    }
}
