/**
 * Real replicas in memory, for the unit tests of an application. Begin at {@link TestGroup}.
 *
 * <ul>
 *   <li>A {@code Trial} lasts from a group's start to its close, and has the steps that a test takes. It follows a
 *       {@code Plan}, and ends with the {@code FinalCheck}.
 *   <li>{@code Nodes} has the network, the clock, and each {@code Node} with its present {@code Boot}.
 *   <li>{@code Client} is what service code calls. {@code Calls} retries each call until a replica has served it, and
 *       {@code MergedFeed} follows the feed.
 *   <li>Each wait is bounded by a {@code Patience}.
 * </ul>
 */
@NullMarked
package io.quorate.testgroup;

import org.jspecify.annotations.NullMarked;
