/** The clocks of the nodes, the time that a leader gives to commands, and its correction. */
@NullMarked
package io.quorate.server.clock;

import org.jspecify.annotations.NullMarked;
