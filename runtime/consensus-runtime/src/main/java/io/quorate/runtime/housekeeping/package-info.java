/** The pool that the parts of a node share for their {@link Housekeeping}. Internal. */
@NullMarked
package io.quorate.runtime.housekeeping;

import org.jspecify.annotations.NullMarked;
