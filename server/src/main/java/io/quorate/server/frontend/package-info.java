/**
 * The path of a client's call, from its front end through the access check, metrics and leader forwarding to its
 * handler.
 *
 * <p>Begin at {@link FrontEnds}, and then at {@code CallPaths}.
 *
 * <ul>
 *   <li>Opening ports: {@code PortOpener} for the namespace {@code default}, and {@code PortSharer} for the others.
 *   <li>A call: {@code CallAdmission}, {@code NativeMetering}. {@code NodeCalls} handles those about the node, and
 *       {@code NamespaceAdministration} those of operators in a further namespace.
 *   <li>What a front end sees of its node: {@code ServedNode}, {@code HealthReports}, {@code MemberAddresses},
 *       {@code OwnAddresses}.
 *   <li>Limits: {@code ClientLoad} watches the clients' budget.
 * </ul>
 */
@NullMarked
package io.quorate.server.frontend;

import org.jspecify.annotations.NullMarked;
