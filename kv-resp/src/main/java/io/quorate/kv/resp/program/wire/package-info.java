/**
 * Requests and replies of RESP2 and RESP3. The replicated {@code resp} program uses these classes,
 * so what they parse and write is part of the log format.
 */
@NullMarked
package io.quorate.kv.resp.program.wire;

import org.jspecify.annotations.NullMarked;
