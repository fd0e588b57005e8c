/** Detects damage in a storage, and repairs it with commands and snapshots from peers. */
@NullMarked
package io.quorate.runtime.repair;

import org.jspecify.annotations.NullMarked;
