/** The threads of a node, and the timers on which its protocols run. */
@NullMarked
package io.quorate.server.thread;

import org.jspecify.annotations.NullMarked;
