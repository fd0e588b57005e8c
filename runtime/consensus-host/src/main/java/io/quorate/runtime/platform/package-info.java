/**
 * What the runtime needs of its machine: {@link Lanes} are the executors and the clock, and a {@link Disk} holds the
 * files. The simulator replaces both.
 */
@NullMarked
package io.quorate.runtime.platform;

import org.jspecify.annotations.NullMarked;
