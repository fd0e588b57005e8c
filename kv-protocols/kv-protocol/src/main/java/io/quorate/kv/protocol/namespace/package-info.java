/**
 * How one front end serves many namespaces. It implements {@link io.quorate.kv.protocol.namespace.SharedFrontEnd}, and
 * asks the {@link io.quorate.kv.protocol.namespace.NamespaceRouter} where a client belongs. Internal.
 */
@NullMarked
package io.quorate.kv.protocol.namespace;

import org.jspecify.annotations.NullMarked;
