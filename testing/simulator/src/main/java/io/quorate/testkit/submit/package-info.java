/**
 * Runs an application's state machine, and the real {@code submit}, in simulated worlds.
 *
 * <p>Begin at {@link StateMachineCheck}, which an application's test calls.
 *
 * <ul>
 *   <li>A world: {@link SubmitWorld}, {@code SubmittingProcess}, {@code Commands}.
 *   <li>Watching the state machine: {@code Subject}, {@code Probe}, {@code Executions}.
 *   <li>Positions and the feed: {@code PositionReader}, {@code FeedReaders}, {@code PositionCheck}, {@code FeedOnDisk}.
 *   <li>Checks: {@code Requests}, {@code SnapshotCheck}, {@code StateFields}.
 *   <li>A rolling upgrade: {@link UpgradeCheck} runs an {@code UpgradeWorld}, whose {@code Rollout} restarts each
 *       {@code UpgradeProcess} with one of the two {@code Releases} of an {@code Upgrade}. {@code UpgradeCommands}
 *       compares their codecs, {@code SideBySide} what they make of the log, and {@code UpgradeStates} their states.
 * </ul>
 */
@NullMarked
package io.quorate.testkit.submit;

import org.jspecify.annotations.NullMarked;
