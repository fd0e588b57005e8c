/**
 * The methods of etcd's API and the roles that they require, shared by gRPC and the JSON gateway.
 *
 * <p>Begin at {@link EtcdServices}, which has each {@link EtcdMethod} with its {@code Rule}.
 *
 * <ul>
 *   <li>Who may call: {@code KeyRules} has the rules for keys, and {@code CallGuard} applies a rule.
 *       {@code AuthMethods} serves {@code etcdctl user}, {@code role} and {@code auth}.
 *   <li>Kinds of {@link Call}: {@code UnaryCall}, {@code WatchCall}, {@code KeepAliveCall}, {@code WaitingCall},
 *       {@code ObserveCall}, {@code SnapshotCall}.
 *   <li>About the node: {@code NodeMethods} has the member list, the status and alarms; {@code HealthRead},
 *       {@link Pages}.
 *   <li>Audit and metrics: {@code AuditedWrites}, {@code MeteredCall}.
 * </ul>
 */
@NullMarked
package io.quorate.kv.etcd.service;

import org.jspecify.annotations.NullMarked;
