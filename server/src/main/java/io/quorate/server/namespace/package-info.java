/** This node's replicas of namespaces. Begin at {@code NamespaceHost}. */
@NullMarked
package io.quorate.server.namespace;

import org.jspecify.annotations.NullMarked;
