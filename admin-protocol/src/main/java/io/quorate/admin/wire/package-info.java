/** What both ends of a call share, with or without keys: TLS, roles and errors. Internal. */
@NullMarked
package io.quorate.admin.wire;

import org.jspecify.annotations.NullMarked;
