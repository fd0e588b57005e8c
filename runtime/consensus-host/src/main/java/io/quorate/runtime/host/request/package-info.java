/**
 * The proposals, reads and other requests that wait for their outcome. Internal.
 *
 * <p>{@link OpenRequests} passes them to the core and times them out. It keeps them in {@link ProposalTable},
 * {@link ReadTable} and {@link RequestTable}. {@link PendingReads} admits reads and gathers them, and
 * {@link ReadLeases} lets a leader answer reads without its peers.
 */
@NullMarked
package io.quorate.runtime.host.request;

import org.jspecify.annotations.NullMarked;
