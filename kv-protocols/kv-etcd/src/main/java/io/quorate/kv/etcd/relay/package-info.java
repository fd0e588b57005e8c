/** Carries etcd's calls from a node without a replica of their namespace to one that has it. */
@NullMarked
package io.quorate.kv.etcd.relay;

import org.jspecify.annotations.NullMarked;
