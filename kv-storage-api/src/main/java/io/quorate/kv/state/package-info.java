/**
 * The replicated state machine of the key-value store: versions, transactions and sessions on top of any
 * {@link io.quorate.kv.KvStore}.
 *
 * <p>Invariant: the same commands lead to the same state and the same outcomes on all replicas, in every version of
 * this code. Sessions store the texts of errors, so these texts are part of the state and never change.
 *
 * <p>Begin at {@link KvStateMachine} and {@link VersionedStore}. Commands then go to {@code StateWriter}, and queries
 * to {@code Queries}.
 *
 * <ul>
 *   <li>Transactions: {@code Transactions} executes them, finds their conflicts, and records their {@code Changes}.
 *       {@code VersionHistory} and {@code WrittenRanges} know which keys were written since a version.
 *   <li>Recent versions: {@code Window} is their index in memory, within the limits of {@link KeptWindow}, in
 *       {@link Region}s. {@code FamilyReader} reads at a version, and {@code ChangeReader} reads pages of changes for
 *       watches. A {@code WatchedPrefix} only notes that there are some.
 *   <li>What is stored: {@code Layout} has the keys, of {@code Meta}, {@code Sessions} and the history that
 *       {@code HistoryWriter} writes. {@code PresentContents} and {@link UnpackedContents} give the portable form, and
 *       {@link RestoredState} the state after a restore.
 *   <li>Programs: {@code ProgramRunner} applies calls and wake-ups, {@code MergedRunner} a {@link MergedCall} of
 *       several sessions, and {@code ProgramQueries} runs queries. Each {@code ProgramRun} changes a {@code Draft}.
 *       {@code Charges} and {@link LimitedCall} bound its work, and {@code ProgramEvents} hands on its events.
 *   <li>Time and expiry: {@code Tables} decides what one tick deletes, and {@code ExpiredKeys} reports that to
 *       programs. {@link TimeOffset} is how far the group's time is ahead, as after wrong clocks.
 *   <li>Space: {@code CommandTrial}, {@link SpaceForecast}, {@code ExactSize}, {@link BoundedCall}.
 * </ul>
 */
@NullMarked
package io.quorate.kv.state;

import org.jspecify.annotations.NullMarked;
