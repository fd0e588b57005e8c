/**
 * The catalog of namespaces, which the namespace {@code default} stores.
 *
 * <p>Begin at {@link LocalCatalog}. A restore uses {@link CatalogInBackup}.
 */
@NullMarked
package io.quorate.server.catalog;

import org.jspecify.annotations.NullMarked;
