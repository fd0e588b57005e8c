/** How a client's connection travels from a node without a replica to one that has it. */
@NullMarked
package io.quorate.kv.resp.tunnel;

import org.jspecify.annotations.NullMarked;
