/** Opens the node's HTTP port, and answers its probes during a repair. */
@NullMarked
package io.quorate.server.http;

import org.jspecify.annotations.NullMarked;
