/**
 * Codecs for records, sealed interfaces and Kotlin's data classes. Begin at
 * {@link io.quorate.codec.records.RecordCodec} for commands, results and queries, and at
 * {@link io.quorate.codec.records.SnapshotCodec} for a state in memory.
 *
 * <ul>
 *   <li>{@code Schema} turns a {@code Declared} type into a graph of {@code ValueType}s, whose root is a
 *       {@code UnionType}.
 *   <li>Each of them writes and reads one field of Protocol Buffers, through {@code FieldWriter} and
 *       {@code FieldReader}.
 *   <li>{@code FieldNumbers} ties the bytes to the names and types that wrote them.
 * </ul>
 */
@NullMarked
package io.quorate.codec.records;

import org.jspecify.annotations.NullMarked;
