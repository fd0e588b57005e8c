package io.quorate.api;

/**
 * The threads and budgets that a {@link ReplicaNode} shares among its groups. The module {@code consensus-host}
 * implements and uses it; an engine that does not build on that module ignores it, and runs its own threads.
 */
public interface EngineHost {}
