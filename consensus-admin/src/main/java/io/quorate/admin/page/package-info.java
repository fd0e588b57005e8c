/** The cluster page and the other HTTP paths of a member of any group. Internal. */
@NullMarked
package io.quorate.admin.page;

import org.jspecify.annotations.NullMarked;
