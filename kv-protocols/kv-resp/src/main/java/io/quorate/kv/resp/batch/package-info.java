/**
 * Batches the commands of many connections into program calls, and retries those across leader changes. Each object is
 * confined to one event loop.
 *
 * <p>Begin at {@link Pipeline}, which holds each {@link Job} of a connection, and go on to {@code Batcher}.
 *
 * <ul>
 *   <li>Batches: {@link Batchers}, {@code Batch}, {@link DetachedJobs}.
 *   <li>Large requests and replies: {@code LargeCall}, {@link LargeGate}.
 *   <li>Failures: {@link Refusals}, {@code FailedCalls}. {@code Patience} decides when a client counts as gone.
 * </ul>
 */
@NullMarked
package io.quorate.kv.resp.batch;

import org.jspecify.annotations.NullMarked;
