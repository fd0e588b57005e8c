/**
 * Codecs for records, sealed interfaces and Kotlin's data classes. Begin at
 * {@link io.quorate.codec.records.RecordCodec} for commands, results and queries, and at
 * {@link io.quorate.codec.records.SnapshotCodec} for a state in memory.
 *
 * <p>Inside, {@code Schema} turns a {@code Declared} type into a graph of {@code ValueType}s, each of which writes and
 * reads one field of Protocol Buffers, through {@code FieldWriter} and {@code FieldReader}. The root of the graph is a
 * {@code UnionType}. {@code FieldNumbers} ties the bytes to the names and types that wrote them.
 */
@NullMarked
package io.quorate.codec.records;

import org.jspecify.annotations.NullMarked;
