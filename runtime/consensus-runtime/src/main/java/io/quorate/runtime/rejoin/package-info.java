/**
 * How a replica that has lost its folder joins again under its own ID: it fetches a
 * {@link io.quorate.runtime.generation.JoinPoint} over the peer transport. Internal.
 *
 * <p>{@link Rejoin} asks, and the peer's {@link JoinPointSource} answers. A rejoin begins with a {@link Loss}, in the
 * folder of a {@link RejoinHost}. Its steps are {@code Survey}, {@code SourceCalls} and a download. A {@link StateCopy}
 * fetches only a state in the same way, for a member that keeps its log.
 */
@NullMarked
package io.quorate.runtime.rejoin;

import org.jspecify.annotations.NullMarked;
