/**
 * The threads of a node, and the timers on which its protocols run.
 *
 * <p>Begin at {@link Scheduler}. Namespaces share the {@link Readers}, and each has a {@link ScopedScheduler}, whose
 * timers slow down while it is idle.
 */
@NullMarked
package io.quorate.server.thread;

import org.jspecify.annotations.NullMarked;
