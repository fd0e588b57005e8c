/** The commands on hashes. */
@NullMarked
package io.quorate.kv.resp.program.hash;

import org.jspecify.annotations.NullMarked;
