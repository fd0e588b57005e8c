/** Passes the calls that only the leader serves from a follower to that leader. */
@NullMarked
package io.quorate.server.forward;

import org.jspecify.annotations.NullMarked;
