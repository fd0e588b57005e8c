/** When a node founds a cluster, and what its status says of the cluster's history. */
@NullMarked
package io.quorate.server.history;

import org.jspecify.annotations.NullMarked;
