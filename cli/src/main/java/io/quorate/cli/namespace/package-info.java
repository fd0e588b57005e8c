/** {@code quorate namespace}, and the moves of replicas for {@code quorate cluster}. */
@NullMarked
package io.quorate.cli.namespace;

import org.jspecify.annotations.NullMarked;
