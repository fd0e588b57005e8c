/**
 * The replicas, nodes and elections that applications start.
 *
 * <p>Begin at {@code RunningReplica}, which is the API's {@link io.quorate.api.Replica}. {@link HostedReplicaRuntime}
 * hands the builders to the API.
 *
 * <ul>
 *   <li>Checking what an application has chosen: {@code ReplicaChoices} and {@code NodeChoices}, with
 *       {@code ProviderChoice}, {@code TransportChoice} and {@code PortChoices}. An {@link AdminPortProvider} opens a
 *       port. {@code Proxies} finds the state machine behind a proxy, with a {@link ProxyResolver}.
 *   <li>Starting a replica: {@code SingleGroupHost} assembles a {@code ReplicaPlan} for its
 *       {@link io.quorate.runtime.start.ReplicaStart}, with {@code ReplicaStorage}, {@code ReplicaRepair} and
 *       {@code ReplicaRestore}. {@code ReplicaFolder} is what a rejoin writes to.
 *   <li>Calls: a {@code PendingCommand} or a {@code PendingQuery} leads to a callback, {@code StateQueries} runs a
 *       query, and {@code TypedView} adds the application's types.
 *   <li>Many groups: {@code RunningNode}.
 *   <li>Elections: {@code ElectionChoices} starts a {@code RunningElection}, whose {@code ElectionLoop} runs on
 *       {@code ElectionThreads}.
 * </ul>
 */
@NullMarked
package io.quorate.runtime.replica;

import org.jspecify.annotations.NullMarked;
