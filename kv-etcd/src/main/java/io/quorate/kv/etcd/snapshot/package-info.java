/** Writes and reads etcd's snapshot files, which are databases of bbolt. */
@NullMarked
package io.quorate.kv.etcd.snapshot;

import org.jspecify.annotations.NullMarked;
