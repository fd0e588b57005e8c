package io.quorate.runtime.replica;

import io.quorate.api.StateMachine;

/**
 * Knows the proxies that a framework puts around an application's objects. The Spring Boot starter has one, which is
 * found through {@link java.util.ServiceLoader}. Internal.
 *
 * @hidden
 */
public interface ProxyResolver {

    /**
     * What a replica runs when it is given this object: the object itself, or the state machine behind it.
     *
     * @throws io.quorate.api.ConsensusException with {@link io.quorate.api.ConsensusError.Invalid} if it is a proxy
     *     that no replica can run as the application has declared it
     */
    StateMachine resolve(StateMachine given);
}
