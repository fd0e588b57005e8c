/** Which members have which programs, and the ticks that delete expired keys. */
@NullMarked
package io.quorate.server.program;

import org.jspecify.annotations.NullMarked;
