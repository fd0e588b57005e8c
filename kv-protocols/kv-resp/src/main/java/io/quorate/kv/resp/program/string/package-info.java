/** The commands on strings, counters and bits. */
@NullMarked
package io.quorate.kv.resp.program.string;

import org.jspecify.annotations.NullMarked;
