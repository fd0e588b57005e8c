/**
 * What the runtime needs of its machine: {@link Lanes} are the executors and the clock, and a
 * {@link Disk} holds the files. The simulator replaces both.
 *
 * <p>To implement one of these types, use its namesake in {@code io.quorate.runtime.host} or {@code
 * io.quorate.runtime.storage}, which is what the entry points there accept. The contracts stand
 * here so that the packages below those two need not depend on their parents.
 */
@NullMarked
package io.quorate.runtime.platform;

import org.jspecify.annotations.NullMarked;
