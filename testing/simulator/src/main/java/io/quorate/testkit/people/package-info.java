/**
 * Simulated worlds in which people operate two clusters with the same name and node IDs, and make mistakes.
 * {@link io.quorate.testkit.people.PeopleSimulation} runs them. Internal.
 *
 * <p>Begin at {@code PeopleWorld}.
 *
 * <ul>
 *   <li>The machines: {@code Site}, {@code Node}, {@code NodeProcess}, {@code NodeReplica}, {@code Config},
 *       {@code Folder}.
 *   <li>The people: {@code SiteOperator}, {@link Act}, {@code Procedure}, {@code Tools}, {@code Clients}.
 *   <li>The rejoin: {@code SimRejoin}, and the {@code Saboteur} at each {@link RejoinStep}.
 *   <li>The checks: {@code Lineage}, {@code FoundingCheck}, {@code Recovery}, and the {@code BlindSpots} that no node
 *       can detect.
 * </ul>
 */
@NullMarked
package io.quorate.testkit.people;

import org.jspecify.annotations.NullMarked;
