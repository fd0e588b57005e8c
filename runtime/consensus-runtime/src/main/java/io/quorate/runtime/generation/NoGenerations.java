package io.quorate.runtime.generation;

import io.quorate.api.ConsensusError;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The {@link Generations} of an engine that cannot be changed. */
record NoGenerations(String name) implements Generations {

    @Override
    public Optional<Generation> generation() {
        return Optional.empty();
    }

    @Override
    public ChangeStep step() {
        return ChangeStep.NONE;
    }

    @Override
    public CompletionStage<Generation> changeEngine(EngineChange change) {
        return CompletableFuture.failedStage(new ConsensusError.Invalid(
                        "the engine '" + name + "' cannot be changed: give every replica a SwitchableEngineFactory")
                .asException());
    }
}
