/** How the parts of a node start and stop, and which of them a deployment mode has. */
@NullMarked
package io.quorate.server.lifecycle;

import org.jspecify.annotations.NullMarked;
