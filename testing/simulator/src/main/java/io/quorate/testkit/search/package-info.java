/**
 * Bounded exhaustive search: runs the real cores of a small cluster through every order of events within some bounds.
 * For authors of engines.
 *
 * <p>Begin at {@link Search}, which takes {@link SearchBounds} and gives a {@link SearchReport}.
 *
 * <ul>
 *   <li>What an engine supplies: {@link SearchedEngine}, {@link SearchedProtocol}, and perhaps a {@link Prologue}. Its
 *       rules see each {@link SearchedNode}, record {@link Facts}, and throw {@link RuleBroken}.
 *   <li>States: {@code ClusterState}, {@code NodeStates}, {@code StateSet}, {@code Fingerprint}.
 *   <li>Steps: {@code Action}, {@code Transition}, {@code LiveNode}, {@code Packets}.
 *   <li>Showing a schedule: {@code Paths}, {@code Replay}, {@code ScheduleText}.
 * </ul>
 */
@NullMarked
package io.quorate.testkit.search;

import org.jspecify.annotations.NullMarked;
