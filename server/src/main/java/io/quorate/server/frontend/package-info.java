/**
 * The path of a client's call, from its front end through the access check, metrics and leader
 * forwarding to its handler.
 */
@NullMarked
package io.quorate.server.frontend;

import org.jspecify.annotations.NullMarked;
