/** Digests, by which replicas find out that their states differ. Internal; not part of the API. */
@NullMarked
package io.quorate.runtime.digest;

import org.jspecify.annotations.NullMarked;
