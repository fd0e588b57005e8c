/**
 * The objects of one group in a store: their names, formats and encryption. Begin at {@link
 * io.quorate.backup.archive.Archive}. Internal.
 */
@NullMarked
package io.quorate.backup.archive;

import org.jspecify.annotations.NullMarked;
