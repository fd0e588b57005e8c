/** One node: the container that creates its parts from its config, and its start and stop. */
@NullMarked
package io.quorate.server.node;

import org.jspecify.annotations.NullMarked;
