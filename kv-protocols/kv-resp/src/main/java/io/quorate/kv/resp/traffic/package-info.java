/** Synthetic Redis clients, for training runs. */
@NullMarked
package io.quorate.kv.resp.traffic;

import org.jspecify.annotations.NullMarked;
