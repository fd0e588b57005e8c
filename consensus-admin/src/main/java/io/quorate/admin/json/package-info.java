/** The JSON that commands print and nodes serve over HTTP. */
@NullMarked
package io.quorate.admin.json;

import org.jspecify.annotations.NullMarked;
