/**
 * Small tools that several packages of the runtime share. Internal: the module does not export this
 * package.
 */
@NullMarked
package io.quorate.runtime.support;

import org.jspecify.annotations.NullMarked;
