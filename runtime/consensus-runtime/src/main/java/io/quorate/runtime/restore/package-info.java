/**
 * Restores and recovers an application's group in the folders of its stopped replicas, without its state machine or its
 * config. {@link io.quorate.runtime.restore.Backups} is the API.
 *
 * <p>{@link DataFolders} works on the folders.
 */
@NullMarked
package io.quorate.runtime.restore;

import org.jspecify.annotations.NullMarked;
