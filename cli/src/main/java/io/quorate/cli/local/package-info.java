/** Creates the folders of clusters, and manages the background processes of their nodes. */
@NullMarked
package io.quorate.cli.local;

import org.jspecify.annotations.NullMarked;
