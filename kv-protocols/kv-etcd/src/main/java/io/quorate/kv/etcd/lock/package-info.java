/**
 * etcd's Lock and Election services, built from transactions and watches.
 *
 * <p>Begin at {@code Contender}, which waits for its turn, and at {@link Elections}.
 */
@NullMarked
package io.quorate.kv.etcd.lock;

import org.jspecify.annotations.NullMarked;
