/** Finds damage in a storage, and repairs it with the commands and snapshots of peers. */
@NullMarked
package io.quorate.runtime.repair;

import org.jspecify.annotations.NullMarked;
