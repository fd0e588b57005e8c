/**
 * Makes a {@link io.quorate.api.Replica} from an application's properties and its state machine bean.
 *
 * <p>Begin at {@link QuorateAutoConfiguration}. {@link QuorateClientAutoConfiguration} makes a client of other
 * processes' replicas, and {@link QuorateRemoteGroupAutoConfiguration} its typed group.
 *
 * <ul>
 *   <li>Beans that an application may add: {@link ReplicaCustomizer}, and for many groups {@link GroupStateMachines}
 *       and {@link ReplicaNodeCustomizer}.
 *   <li>{@link SpringProxies} finds the state machine behind a proxy, and {@code KeepAlive} keeps the JVM running.
 *   <li>The Actuator: {@link ReplicaEndpoint}, {@link ReplicaNodeEndpoint}, {@link BackupEndpoint}. An
 *       {@code AdminRequest} is one operation. {@code ReplicaHealth} and {@code LivenessReporter} report the health.
 *   <li>Properties: {@code ReplicaSetup} checks the {@code QuorateProperties}, and turns them into a builder.
 *       {@code StartFailureAnalyzer} explains a failed start.
 * </ul>
 */
@NullMarked
package io.quorate.spring;

import org.jspecify.annotations.NullMarked;
