/** Records that nodes keep for themselves in the replicated state, and replace as a whole. */
@NullMarked
package io.quorate.server.record;

import org.jspecify.annotations.NullMarked;
