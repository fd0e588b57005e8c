/** The commands on keys of any type, and on entire databases. */
@NullMarked
package io.quorate.kv.resp.program.key;

import org.jspecify.annotations.NullMarked;
