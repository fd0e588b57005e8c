/** How a follower passes work to its leader over the peer transport. Internal. */
@NullMarked
package io.quorate.runtime.forward;

import org.jspecify.annotations.NullMarked;
