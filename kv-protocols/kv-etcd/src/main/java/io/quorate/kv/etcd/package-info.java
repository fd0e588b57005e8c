/**
 * The front end for etcd's v3 API, and its gRPC server.
 *
 * <p>{@code PortRouting} finds the namespace of a call. The call then goes through the subpackages {@code service}
 * (methods and rights) and {@code store} (the node's part) to {@code program}, which alone runs in the state machine.
 *
 * <p>{@code json} is the gateway, {@code lock} has locks and elections, {@code auth} users and roles, {@code meter} the
 * metrics, and {@code snapshot} etcd's files. {@code relay} carries calls between nodes. {@code migrate} and
 * {@code traffic} are clients.
 */
@NullMarked
package io.quorate.kv.etcd;

import org.jspecify.annotations.NullMarked;
