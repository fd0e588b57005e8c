/** Requests between the replicas of a group, over the transport of its engine. Internal. */
@NullMarked
package io.quorate.runtime.peer;

import org.jspecify.annotations.NullMarked;
