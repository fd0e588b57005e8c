/** The commands on lists. */
@NullMarked
package io.quorate.kv.resp.program.list;

import org.jspecify.annotations.NullMarked;
