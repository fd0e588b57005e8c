/**
 * The one assembly of a group, and the operations on it. Begin at {@link
 * io.quorate.runtime.group.Group}. Internal.
 */
@NullMarked
package io.quorate.runtime.group;

import org.jspecify.annotations.NullMarked;
