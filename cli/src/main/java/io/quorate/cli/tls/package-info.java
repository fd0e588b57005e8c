/** Creates certificates, and files for secrets. */
@NullMarked
package io.quorate.cli.tls;

import org.jspecify.annotations.NullMarked;
