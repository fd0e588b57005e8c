/** {@code quorate demo}: runs a cluster in one process under load, and checks the outcome. */
@NullMarked
package io.quorate.cli.demo;

import org.jspecify.annotations.NullMarked;
