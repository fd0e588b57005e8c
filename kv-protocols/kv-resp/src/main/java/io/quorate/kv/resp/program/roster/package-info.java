/**
 * The front ends that have subscribers or blocked clients in the replicated state.
 *
 * <p>Front ends send subcommands of CLIENT for this, which neither clients nor scripts can call.
 */
@NullMarked
package io.quorate.kv.resp.program.roster;

import org.jspecify.annotations.NullMarked;
