/**
 * Small tools that the runtime shares with the modules built on it. Internal.
 *
 * <p>Begin at {@link Fields}, which encodes most records and messages.
 *
 * <ul>
 *   <li>Bytes and states: {@link Checksums}, {@link StateFiles}, {@link StateWithCommands}, {@link ShortBatch}.
 *   <li>Threads and tasks: {@link DaemonThreads}, {@link Attempt}, {@link OrderedTasks}, {@link OpenResults},
 *       {@link PromptListener}.
 *   <li>What a status shows: {@link IdleStatus}, {@link SyncWatch}, {@link FolderConcern}.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.support;

import org.jspecify.annotations.NullMarked;
