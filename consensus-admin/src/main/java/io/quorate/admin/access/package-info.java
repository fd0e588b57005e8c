/** Who may call a port: its users, their tokens and certificates, and their roles. */
@NullMarked
package io.quorate.admin.access;

import org.jspecify.annotations.NullMarked;
