/** The interfaces for migration tools, which copy the data of another system into a cluster. */
@NullMarked
package io.quorate.kv.migration;

import org.jspecify.annotations.NullMarked;
