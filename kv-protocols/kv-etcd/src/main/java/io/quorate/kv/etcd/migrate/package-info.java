/**
 * Copies an etcd or its snapshot into a cluster: {@code quorate migrate etcd}.
 *
 * <p>Begin at {@link EtcdMigrationProvider}.
 */
@NullMarked
package io.quorate.kv.etcd.migrate;

import org.jspecify.annotations.NullMarked;
