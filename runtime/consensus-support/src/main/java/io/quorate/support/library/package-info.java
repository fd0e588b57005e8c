/**
 * Checks that the application's third-party libraries suffice for Quorate's modules. Internal.
 *
 * <p>{@link Library} knows the oldest usable version of each, and {@link LibraryCheck} names those that are older.
 */
@NullMarked
package io.quorate.support.library;

import org.jspecify.annotations.NullMarked;
