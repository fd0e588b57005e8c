/** The commands on sets. */
@NullMarked
package io.quorate.kv.resp.program.set;

import org.jspecify.annotations.NullMarked;
