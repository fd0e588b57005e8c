/** Finds out by dry runs whether writes at this node would work, for its health checks. */
@NullMarked
package io.quorate.server.writable;

import org.jspecify.annotations.NullMarked;
