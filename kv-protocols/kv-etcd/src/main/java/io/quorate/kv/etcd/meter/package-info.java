/**
 * What the node's meters learn of etcd's API, and the metrics under etcd's own names.
 *
 * <p>{@link EtcdMetrics} has those names.
 */
@NullMarked
package io.quorate.kv.etcd.meter;

import org.jspecify.annotations.NullMarked;
