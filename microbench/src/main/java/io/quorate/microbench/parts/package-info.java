/** The interface through which the benchmarks reach an engine's internal parts. */
@NullMarked
package io.quorate.microbench.parts;

import org.jspecify.annotations.NullMarked;
