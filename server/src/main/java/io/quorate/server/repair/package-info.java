/** Repairs the damaged files of a node, and tells the operator. */
@NullMarked
package io.quorate.server.repair;

import org.jspecify.annotations.NullMarked;
