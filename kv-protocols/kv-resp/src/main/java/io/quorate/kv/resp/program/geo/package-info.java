/** The commands on positions on Earth, which are stored in sorted sets. */
@NullMarked
package io.quorate.kv.resp.program.geo;

import org.jspecify.annotations.NullMarked;
