/** {@code quorate user} and {@code quorate policy}, which manage the stored users. */
@NullMarked
package io.quorate.cli.user;

import org.jspecify.annotations.NullMarked;
