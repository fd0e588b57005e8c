/**
 * The Raft engine: its provider, its settings and its wire format.
 *
 * <p>{@code RaftSettings} has the settings, such as the bounds of the election timeout. The protocol is in the
 * subpackage {@code core}.
 */
@NullMarked
package io.quorate.raft;

import org.jspecify.annotations.NullMarked;
