/**
 * Rejects a command or a timer that has failed at every member of a group, so that no command can stop the group.
 * Record 51 in {@code docs/adr} has the rules and their reasons. Internal.
 *
 * <p>Begin at {@link Verdicts}, which is one replica's part in that.
 *
 * <ul>
 *   <li>Applying: {@code VerdictGate} holds the decisions that the replica's {@code Standing} does not allow, and marks
 *       those that are rejected. {@link io.quorate.runtime.session.Undo} takes a failed one back.
 *   <li>Agreeing: a replica that has failed stores a {@code Report}. {@code Peers} asks the members for their
 *       {@code Testimony}. A {@code Hearing} has the rules by which these make a {@code Verdict}.
 *   <li>Remembering: the {@link Docket} is what a replica knows, as it stores it and tells it.
 *   <li>{@code UndoBudget} notices a flood of failures, and a {@code Wait} tells operators what holds the replica.
 * </ul>
 *
 * @hidden
 */
@NullMarked
package io.quorate.runtime.verdict;

import org.jspecify.annotations.NullMarked;
