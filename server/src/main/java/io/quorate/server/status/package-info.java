/** The status, health and readiness that a node reports. */
@NullMarked
package io.quorate.server.status;

import org.jspecify.annotations.NullMarked;
