/**
 * The access check before the calls of every client protocol.
 *
 * <p>Begin at {@link Gate}. {@link MethodRules} is the table of what each method needs and does. {@code DataRules}
 * applies a stored user's grants to the native protocol, and {@link CallAudit} decides which of its calls are audited.
 */
@NullMarked
package io.quorate.server.access;

import org.jspecify.annotations.NullMarked;
