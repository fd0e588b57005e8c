/** Synthetic clients of etcd's API, for training runs and benchmarks. */
@NullMarked
package io.quorate.kv.etcd.traffic;

import org.jspecify.annotations.NullMarked;
