/**
 * Multi-Paxos as a deterministic state machine, without threads, clocks or I/O.
 *
 * <p>{@code PaxosCore} is the entry point. It connects the parts, and passes each input to the part
 * that handles it. {@code Receiver} does that for messages.
 */
@NullMarked
package io.quorate.paxos.core;

import org.jspecify.annotations.NullMarked;
