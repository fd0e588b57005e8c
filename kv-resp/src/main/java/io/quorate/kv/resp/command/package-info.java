/** The state of client connections, and the commands that a node answers without the program. */
@NullMarked
package io.quorate.kv.resp.command;

import org.jspecify.annotations.NullMarked;
