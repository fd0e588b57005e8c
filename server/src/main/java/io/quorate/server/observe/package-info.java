/** The pages of a node over HTTP: health, metrics, status, and the cluster page. */
@NullMarked
package io.quorate.server.observe;

import org.jspecify.annotations.NullMarked;
