/**
 * The host, which runs a protocol core: it provides the threads, the clock, the log, the network
 * and the state machine.
 */
@NullMarked
package io.quorate.runtime.host;

import org.jspecify.annotations.NullMarked;
