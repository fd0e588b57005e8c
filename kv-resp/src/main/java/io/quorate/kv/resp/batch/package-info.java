/**
 * Batches the commands of many connections into program calls, and retries those across leader
 * changes. Each object is confined to one event loop.
 */
@NullMarked
package io.quorate.kv.resp.batch;

import org.jspecify.annotations.NullMarked;
