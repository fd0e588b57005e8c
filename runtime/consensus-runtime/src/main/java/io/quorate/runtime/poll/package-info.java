/**
 * Waiting on a group's loop lane: {@link Polls} for a result, an {@link Alarm} for a time. {@link Standstill} ends a
 * wait for work that makes no progress. Internal.
 */
@NullMarked
package io.quorate.runtime.poll;

import org.jspecify.annotations.NullMarked;
