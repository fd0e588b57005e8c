/**
 * Digests, by which replicas find out that their states differ. Internal; not part of the API.
 *
 * <p>Begin at {@link Digests}. The server compares at fixed positions instead, with the same parts.
 *
 * <ul>
 *   <li>Comparing in rounds: {@code DigestSchedule} decides when, {@code Rounds} finds a position, and a {@code Round}
 *       asks each member's {@code Samples} for its {@code Sample}. {@code Verdicts} decides what counts as proof, and
 *       {@code Findings} keeps the members that differ. {@code DifferingTables} finds out where.
 *   <li>Counting equal digests: {@link DigestTally}.
 *   <li>Reading a state: {@link DigestedStateMachine} pauses at the {@link DigestPositions}, and {@code StateReader}
 *       takes a {@code Fingerprint}. {@code Rejections} records which commands were rejected.
 *   <li>Requests that overlap: {@link SharedRun}.
 *   <li>The outcome: {@link DivergenceMark} durably records that a replica has diverged.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.digest;

import org.jspecify.annotations.NullMarked;
