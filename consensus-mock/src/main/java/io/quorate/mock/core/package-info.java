/** The mock protocol, as a deterministic core without threads, clocks or I/O. */
@NullMarked
package io.quorate.mock.core;

import org.jspecify.annotations.NullMarked;
