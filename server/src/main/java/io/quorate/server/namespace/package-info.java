/**
 * This node's replicas of namespaces. Begin at {@code NamespaceHost}.
 *
 * <ul>
 *   <li>The log that they share: {@code SharedLog}, {@code LogIdentity}, {@code LogFiles}, {@code LogStall}.
 *   <li>Opening, repairing and deleting a replica: {@code HostedReplicas}, {@code ReplicaTasks},
 *       {@code ReplicaFailures}, {@code ReplicaFolder}.
 *   <li>Its parts: {@code ReplicaOpener}, {@code NamespaceReport}, its {@code Quota}, and {@code ScriptQuota}, which
 *       keeps scripts within the {@code ReplicaRoom}.
 *   <li>From and to backups: {@code UploadedBackups}, {@link NamespaceSalvage}.
 *   <li>Checking a stopped node's files: {@link NamespaceTrial}.
 * </ul>
 */
@NullMarked
package io.quorate.server.namespace;

import org.jspecify.annotations.NullMarked;
