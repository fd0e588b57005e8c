/** The access check before the calls of every client protocol. */
@NullMarked
package io.quorate.server.access;

import org.jspecify.annotations.NullMarked;
