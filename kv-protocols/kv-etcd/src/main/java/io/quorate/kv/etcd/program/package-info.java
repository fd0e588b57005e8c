/**
 * The program {@code etcd}: keys with their history, and leases, in the state machine. The encodings of its requests,
 * replies and rows are part of its version.
 *
 * <p>Begin at {@link EtcdProgram} and {@code EtcdRun}. A change of a released result needs a {@code Fix}.
 *
 * <ul>
 *   <li>Requests and results: {@link Request}, {@link Result}, {@link Reply}, {@code RequestCodec},
 *       {@code ResultCodec}.
 *   <li>Executing them: {@code KeyOperations} runs reads, writes and transactions, and {@code Deletions} deletions of
 *       any size, within the {@code Allowance} of a run. {@code Imports} fills an empty store.
 *   <li>Range reads: {@link Selection} has the filters and the order, and {@code RangeScan} scans.
 *       {@code InternalRequests} continues long reads, and reads events.
 *   <li>Rows: {@code KeyHistory}, {@code KeyRow}, {@code EventRow}, {@code Head}. {@code Sweeper} compacts them.
 *   <li>Leases: {@code Leases} grants and expires those of the {@code LeaseTable}, and {@code LeaseRights} says who may
 *       use one.
 * </ul>
 */
@NullMarked
package io.quorate.kv.etcd.program;

import org.jspecify.annotations.NullMarked;
