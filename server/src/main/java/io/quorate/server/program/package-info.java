/** Which members can run which programs, the expiry of keys, and the upgrade of the state. */
@NullMarked
package io.quorate.server.program;

import org.jspecify.annotations.NullMarked;
