/** The commands on sorted sets. */
@NullMarked
package io.quorate.kv.resp.program.zset;

import org.jspecify.annotations.NullMarked;
