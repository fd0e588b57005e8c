/** The health of a cluster, judged from the status replies of its nodes. */
@NullMarked
package io.quorate.kv.health;

import org.jspecify.annotations.NullMarked;
