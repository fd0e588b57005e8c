/** The part of client-side caching that runs in the program. It stores nothing. */
@NullMarked
package io.quorate.kv.resp.program.tracking;

import org.jspecify.annotations.NullMarked;
