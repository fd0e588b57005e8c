/**
 * Finds damage in a log, and keeps what its repair needs. Internal.
 *
 * <p>{@link RedundantFiles} keeps {@link OutlineFiles}, {@link MetadataCopies} and {@link SnapshotHeaders} beside the
 * log. {@link LogScrub} looks for damage while the node runs. In a repair, {@link LogSurvey} lists what is missing, and
 * {@link LogRewrite} writes the log again.
 */
@NullMarked
package io.quorate.runtime.storage.damage;

import org.jspecify.annotations.NullMarked;
