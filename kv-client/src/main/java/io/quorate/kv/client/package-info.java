/**
 * The client of the key-value server. It finds the leader, retries the calls that are safe to
 * retry, and reports for each write whether it took effect, did not, or may have.
 */
@NullMarked
package io.quorate.kv.client;

import org.jspecify.annotations.NullMarked;
