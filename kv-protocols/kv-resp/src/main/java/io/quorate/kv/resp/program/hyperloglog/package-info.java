/** The commands on HyperLogLogs. */
@NullMarked
package io.quorate.kv.resp.program.hyperloglog;

import org.jspecify.annotations.NullMarked;
