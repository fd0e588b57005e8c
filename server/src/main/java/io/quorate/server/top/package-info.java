/** The answers to {@code quorate top}: the load of all members, and the largest keys. */
@NullMarked
package io.quorate.server.top;

import org.jspecify.annotations.NullMarked;
