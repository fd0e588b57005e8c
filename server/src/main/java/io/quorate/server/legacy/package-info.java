/**
 * What a node of 0.6.0 needs to be replaced or rebuilt beside newer ones. If a connected peer is silent, it fetches a
 * state at the client port instead, and {@link StateRequests} answers it. A release that no longer runs beside 0.6.0
 * can delete this package.
 */
@NullMarked
package io.quorate.server.legacy;

import org.jspecify.annotations.NullMarked;
