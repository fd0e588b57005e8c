/**
 * What a replica does for callers in other processes, apart from the network. Internal.
 *
 * <p>Begin at {@link CallerService}. It lets a {@link Decoding} run the application's codecs on their bytes, and reads
 * the state through {@link StateReads}, as long as a query's {@link Asker} waits.
 */
@NullMarked
package io.quorate.runtime.caller;

import org.jspecify.annotations.NullMarked;
