/**
 * A node of the key-value server. Begin at {@link io.quorate.server.node.Node}, and follow a call from
 * {@code frontend.CallPaths}.
 *
 * <ul>
 *   <li>Start and stop: {@code config} reads the settings, and {@code dialect} those of other programs.
 *       {@code lifecycle} has the container, which creates the parts of the {@code node}. {@code replica} builds each
 *       replica around its {@code group}. {@code thread} has the threads.
 *   <li>A client's call: {@code frontend}, then {@code access}, {@code forward} and {@code kv}.
 *   <li>Users: {@code users}, {@code credentials}, {@code audit}.
 *   <li>Among the members: {@code peer} exchanges their reports, {@code clock} compares their clocks, and
 *       {@code program} their programs. {@code record} has the records that they keep in the replicated state.
 *   <li>Protecting the data: {@code history}, {@code disk}, {@code digest}, {@code repair}, {@code trial},
 *       {@code backup}. {@code legacy} has what only peers of 0.6.0 need.
 *   <li>Namespaces: {@code catalog} lists them, {@code placement} changes them, {@code namespace} runs their replicas,
 *       {@code paging} holds their histories, and {@code route} and {@code tunnel} bring clients there.
 *   <li>For operators: {@code admin}, {@code status}, {@code writable}, {@code observe}, {@code overview},
 *       {@code http}, {@code meter}, {@code top}, {@code log}.
 * </ul>
 */
@NullMarked
package io.quorate.server;

import org.jspecify.annotations.NullMarked;
