/**
 * Tracks which members can run which programs, and proposes the commands that expire keys, wake
 * programs, and upgrade the format of the state.
 */
@NullMarked
package io.quorate.server.program;

import org.jspecify.annotations.NullMarked;
