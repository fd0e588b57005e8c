/** The audit log of a node. */
@NullMarked
package io.quorate.server.audit;

import org.jspecify.annotations.NullMarked;
