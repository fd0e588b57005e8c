/** Repairs the damaged files of a node, and reports the repairs to the operator. */
@NullMarked
package io.quorate.server.repair;

import org.jspecify.annotations.NullMarked;
