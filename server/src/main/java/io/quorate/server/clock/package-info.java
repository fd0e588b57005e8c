/**
 * The clocks of the nodes, the time that a leader gives to commands, and its correction.
 *
 * <p>{@link Clocks} compares them, and {@link TimeCorrection} corrects the cluster's time after wrong clocks.
 * {@link DeadlineGate} decides when a leader may set a deadline, and {@code TimeLead} is the lag that it records first.
 */
@NullMarked
package io.quorate.server.clock;

import org.jspecify.annotations.NullMarked;
