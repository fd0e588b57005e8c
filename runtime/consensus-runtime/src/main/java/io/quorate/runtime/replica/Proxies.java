package io.quorate.runtime.replica;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.ConsensusError;
import io.quorate.api.Providers;
import io.quorate.api.StateMachine;
import io.quorate.api.TypedAccess;
import java.lang.reflect.Proxy;

/**
 * Finds the state machine behind a proxy. Every state machine that an application hands over passes here.
 *
 * <p>A typed state machine cannot run as a proxy: its final methods would work on the proxy's own fields, which no
 * constructor has set.
 */
final class Proxies {

    private Proxies() {}

    /** @throws io.quorate.api.ConsensusException with {@link ConsensusError.Invalid} for a proxy that cannot run */
    static StateMachine resolve(StateMachine given) {
        StateMachine state = given;
        // Only for generated classes, since a resolver loads its framework.
        if (Proxy.isProxyClass(given.getClass()) || given.getClass().getName().contains("$$")) {
            for (ProxyResolver resolver :
                    Providers.services(ProxyResolver.class).toList()) {
                state = resolver.resolve(state);
            }
        }
        if (state instanceof AbstractTypedStateMachine<?, ?> typed && TypedAccess.commandsOf(typed) == null) {
            throw new ConsensusError.Invalid(
                            "the state machine %s has no codec: it is a proxy whose constructor has not run, or has passed null to super; hand over the object behind the proxy, or a codec"
                                    .formatted(state.getClass().getName()))
                    .asException();
        }
        return state;
    }
}
