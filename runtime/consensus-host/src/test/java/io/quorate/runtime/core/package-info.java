/** Tests of what protocol cores have in common. */
@NullMarked
package io.quorate.runtime.core;

import org.jspecify.annotations.NullMarked;
