/** The commands on channels. */
@NullMarked
package io.quorate.kv.resp.program.pubsub;

import org.jspecify.annotations.NullMarked;
