/**
 * Takes a client to its namespace: to this node's replica if that can serve, and else through a
 * tunnel to another node's. {@link io.quorate.server.route.Router} decides.
 */
@NullMarked
package io.quorate.server.route;

import org.jspecify.annotations.NullMarked;
