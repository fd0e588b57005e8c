/**
 * Changes the engine of a running group. The group's history is a chain of generations, each served by one engine. The
 * package uses only the public engine API, so it works with every engine that can start from an existing state at a
 * given position.
 *
 * <p>Begin at {@link SwitchableEngine}, whose {@code changeEngine} takes an {@link EngineChange}. The module's
 * {@code GENERATIONS.md} describes the protocol.
 *
 * <ul>
 *   <li>Before a change: {@code Preconditions} checks whether this node can run the new engine, and in a
 *       {@code Precheck} the leader asks all nodes for that.
 *   <li>The change: {@code Succession} takes its steps, {@code SealProposer} proposes the {@code Seal} commands that
 *       complete or cancel it, and {@code Retirement} drops the former engine. {@code GenerationCatchUp} serves a node
 *       that has missed it.
 *   <li>The engines of a node: {@link Engines}, {@code GenerationFactory}, {@code RunningEngines}.
 *       {@code GenerationRouter}, {@code GenerationMachine} and {@code EventRelay} connect them to the one transport,
 *       state machine and set of listeners.
 *   <li>What is stored: each {@link Generation} in the {@code GenerationChain}, and its log in the
 *       {@code GenerationStorage}.
 *   <li>Beginning from other data: {@link JoinPoint} for a replaced node, {@link RestoredGeneration} for a backup, and
 *       {@link Survivors} after a lost quorum.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.generation;

import org.jspecify.annotations.NullMarked;
