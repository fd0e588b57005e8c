/** Copies an etcd or its snapshot into a cluster: {@code quorate migrate etcd}. */
@NullMarked
package io.quorate.kv.etcd.migrate;

import org.jspecify.annotations.NullMarked;
