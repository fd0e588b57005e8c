/**
 * Lets the JDK answer differently for each replica in one JVM, as it does on different machines: its clocks, and the
 * order of its immutable sets and maps. Internal.
 */
@NullMarked
package io.quorate.testkit.skew;

import org.jspecify.annotations.NullMarked;
