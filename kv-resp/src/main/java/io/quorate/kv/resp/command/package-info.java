/** What a connection remembers, and the commands that a node answers by itself. */
@NullMarked
package io.quorate.kv.resp.command;

import org.jspecify.annotations.NullMarked;
