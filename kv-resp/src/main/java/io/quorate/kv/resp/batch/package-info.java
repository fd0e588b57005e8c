/**
 * Gathers the commands of many connections into calls of the program, and repeats these through
 * changes of leader. Each object belongs to one event loop.
 */
@NullMarked
package io.quorate.kv.resp.batch;

import org.jspecify.annotations.NullMarked;
