/** Serves clients that speak RESP, the Redis protocol. */
@NullMarked
package io.quorate.kv.resp;

import org.jspecify.annotations.NullMarked;
