package io.quorate.runtime.generation;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Which engine serves a group, and the way to change it: a {@link SwitchableEngine}, or else a {@link #fixed} one.
 * Internal.
 *
 * @hidden
 */
public interface Generations {

    /** Those of an engine that cannot be changed: it has no generation. */
    static Generations fixed(String engine) {
        return new NoGenerations(engine);
    }

    /** See {@link SwitchableEngine#generation}. */
    Optional<Generation> generation();

    /** See {@link SwitchableEngine#step}. */
    ChangeStep step();

    /** See {@link SwitchableEngine#changeEngine}. */
    CompletionStage<Generation> changeEngine(EngineChange change);
}
