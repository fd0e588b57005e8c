/**
 * The conformance kit for key-value stores: an abstract JUnit class that authors extend.
 *
 * <p>Begin at {@link KvStoreTck}. To test a program, use {@link ProgramDriver}, and {@link ProgramWorkload} in the
 * simulator.
 *
 * <ul>
 *   <li>Tests of the store itself: {@code KvWriteTck}, {@code KvReadTck}, {@code KvSnapshotTck}.
 *   <li>Tests of the state above it: {@code KvTransactionTck}, {@code KvStoreSessionTck}, {@code KvChangeTck},
 *       {@code KvClearTck}.
 *   <li>Models and random inputs: {@code KvModel}, {@code VersionedModel}, {@code TransactionWorkload},
 *       {@link RandomProgram}.
 * </ul>
 */
@NullMarked
package io.quorate.testkit.kv;

import org.jspecify.annotations.NullMarked;
