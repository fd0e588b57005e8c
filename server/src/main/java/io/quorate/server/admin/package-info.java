/** Administrative calls, and sending the state for backups and rebuilds. */
@NullMarked
package io.quorate.server.admin;

import org.jspecify.annotations.NullMarked;
