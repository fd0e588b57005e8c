/**
 * The commands that run in the state machine. Their changes, replies and limits are part of the log
 * format: any other behaviour needs a new version of the program.
 */
@NullMarked
package io.quorate.kv.resp.program;

import org.jspecify.annotations.NullMarked;
