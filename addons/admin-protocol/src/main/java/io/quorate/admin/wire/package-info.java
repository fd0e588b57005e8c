/** What both ends of a call share, with or without keys: TLS, roles, errors and batches. Internal. */
@NullMarked
package io.quorate.admin.wire;

import org.jspecify.annotations.NullMarked;
