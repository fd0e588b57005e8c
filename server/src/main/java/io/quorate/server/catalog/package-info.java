/** The catalog of namespaces, which the namespace {@code default} stores. */
@NullMarked
package io.quorate.server.catalog;

import org.jspecify.annotations.NullMarked;
