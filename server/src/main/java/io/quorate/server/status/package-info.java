/**
 * The status, health and readiness that a node reports.
 *
 * <p>Begin at {@link StatusAssembler}, which asks each {@link StatusPart} for its fields. With
 * {@link StatusPart#concern}, a part reports a problem that needs a person, of some {@link ConcernKind}.
 * {@link QuotaUse} says when the quota of a namespace is such a problem.
 *
 * <ul>
 *   <li>Parts: {@link EngineReport}, {@link Footprint}, {@link OpenPorts}.
 *   <li>Concerns: {@code ProgressConcerns}, {@code UnfinishedCopies}, and {@code DifferingSettings} for settings that
 *       must be equal on all members.
 *   <li>Health: {@link ServingCheck} decides whether the node reports that it serves, is electing, or has no leader;
 *       {@link OwnHealth}.
 * </ul>
 */
@NullMarked
package io.quorate.server.status;

import org.jspecify.annotations.NullMarked;
