/** The implementation of {@code Replica.submit}: forwarding, retries and deduplication. */
@NullMarked
package io.quorate.runtime.session;

import org.jspecify.annotations.NullMarked;
