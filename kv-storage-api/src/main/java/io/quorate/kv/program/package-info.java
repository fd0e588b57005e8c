/** The contract of programs: replicated functions that run in the key-value state machine. */
@NullMarked
package io.quorate.kv.program;

import org.jspecify.annotations.NullMarked;
