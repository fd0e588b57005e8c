/**
 * Thread pools that replicas share. Internal.
 *
 * <p>A {@link SerialLane} runs one replica's tasks in order on a {@link WorkerPool}. A {@link CallbackLane} does the
 * same for an application's code, on a {@link CallbackPool}. On a node with many groups, a {@link PassQueue} runs the
 * short tasks of many lanes together, and a {@link CoarseTimer} their timers.
 */
@NullMarked
package io.quorate.runtime.host.thread;

import org.jspecify.annotations.NullMarked;
