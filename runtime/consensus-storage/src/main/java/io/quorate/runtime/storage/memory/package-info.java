/** The storage without files, for tests and benchmarks. Internal. Begin at {@link MemoryStorage}. */
@NullMarked
package io.quorate.runtime.storage.memory;

import org.jspecify.annotations.NullMarked;
