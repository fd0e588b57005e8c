/** Server processes on this machine, to be killed. */
@NullMarked
package io.quorate.bench.server;

import org.jspecify.annotations.NullMarked;
