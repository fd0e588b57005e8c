/** The status of a member of any group, and its recent history. Internal. */
@NullMarked
package io.quorate.admin.status;

import org.jspecify.annotations.NullMarked;
