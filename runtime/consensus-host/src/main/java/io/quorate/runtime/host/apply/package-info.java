/**
 * Applies decided commands to the state machine. Internal.
 *
 * <p>{@link ApplyPipeline} applies them in batches, at the pace of {@link ApplyPace}, and completes each
 * {@link PendingProposal}. {@link GuardedStateMachine} handles a state machine that fails, or that is closed during a
 * call.
 */
@NullMarked
package io.quorate.runtime.host.apply;

import org.jspecify.annotations.NullMarked;
