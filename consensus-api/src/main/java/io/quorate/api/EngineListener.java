package io.quorate.api;

/** Receives the events of an engine. */
@FunctionalInterface
public interface EngineListener {

    /**
     * Called in order. The listener of a {@link Replica} runs on a callback thread; any other runs on a thread of the
     * engine, and must not block.
     */
    void onEvent(EngineEvent event);
}
