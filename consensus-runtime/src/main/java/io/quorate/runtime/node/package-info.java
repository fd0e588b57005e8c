/**
 * A node that hosts many groups over one transport, one log and shared threads. Applications use it
 * through {@link io.quorate.api.ReplicaNode}.
 */
@NullMarked
package io.quorate.runtime.node;

import org.jspecify.annotations.NullMarked;
