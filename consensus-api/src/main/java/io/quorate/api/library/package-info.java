/** Checks that the application's third-party libraries suffice for Quorate's modules. Internal. */
@NullMarked
package io.quorate.api.library;

import org.jspecify.annotations.NullMarked;
