/**
 * {@code quorate namespace}, and the moves of replicas for {@code quorate cluster}.
 *
 * <p>Begin at {@link NamespaceCommandGroup}. Each {@code NamespaceCommand} calls the cluster through the
 * {@link NamespaceClient}.
 *
 * <ul>
 *   <li>Creating and changing: {@code NamespaceCreateCommand}, {@code NamespaceUpdateCommand}, {@code LimitOptions},
 *       {@code InitialStateOptions}, {@code BackupUpload}.
 *   <li>Moves: {@link MoveOptions}, {@code MoveProgress}, {@link WaitOptions}.
 *   <li>Output: {@code NamespaceText}, {@code PlanText}, {@code Shares}, {@link FurtherNamespaces}.
 * </ul>
 */
@NullMarked
package io.quorate.cli.namespace;

import org.jspecify.annotations.NullMarked;
