/**
 * The start of a replica that has a storage to itself, whoever hosts it. Internal.
 *
 * <p>Begin at {@link ReplicaStart}, which has the sequence: open, repair, ask the peers, rejoin, start. Each
 * {@link Opening} notes what one attempt has found in the folder.
 */
@NullMarked
package io.quorate.runtime.start;

import org.jspecify.annotations.NullMarked;
