/**
 * For front ends that merge the requests of many clients into few calls of a program.
 *
 * <p>{@link ProgramCalls} makes and retries those calls, and drops the writes whose clients have given up.
 */
@NullMarked
package io.quorate.kv.protocol.batch;

import org.jspecify.annotations.NullMarked;
