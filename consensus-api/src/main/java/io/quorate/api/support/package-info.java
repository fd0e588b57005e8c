/**
 * File handling that Quorate's modules share. It needs no library, and is no contract of a part.
 */
@NullMarked
package io.quorate.api.support;

import org.jspecify.annotations.NullMarked;
