/** Translates configs in the dialects of other programs to Quorate's settings. Each dialect has its own reader. */
@NullMarked
package io.quorate.server.dialect;

import org.jspecify.annotations.NullMarked;
