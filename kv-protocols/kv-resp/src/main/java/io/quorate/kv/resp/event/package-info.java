/** Carries the program's events from the thread that applies the log to the event loops of the front end. */
@NullMarked
package io.quorate.kv.resp.event;

import org.jspecify.annotations.NullMarked;
