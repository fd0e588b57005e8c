/**
 * Waiting on a group's loop lane: {@link Polls} for a result, an {@link Alarm} for a time.
 * Internal.
 */
@NullMarked
package io.quorate.runtime.poll;

import org.jspecify.annotations.NullMarked;
