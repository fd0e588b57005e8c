/** Measures the cost of a snapshot of a large state for concurrent writes. */
@org.jspecify.annotations.NullMarked
package io.quorate.bench.snapshot;
