/** Serves the {@code quorate} command and the cluster page for any group. */
@NullMarked
package io.quorate.admin;

import org.jspecify.annotations.NullMarked;
