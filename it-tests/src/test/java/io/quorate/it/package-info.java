/** Tests of the whole project: the rules of its architecture, combinations of its parts, real processes. */
@NullMarked
package io.quorate.it;

import org.jspecify.annotations.NullMarked;
