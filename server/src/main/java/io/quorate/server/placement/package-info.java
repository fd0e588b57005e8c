/** What operators do with namespaces: create, change and delete them, and place their replicas. */
@NullMarked
package io.quorate.server.placement;

import org.jspecify.annotations.NullMarked;
