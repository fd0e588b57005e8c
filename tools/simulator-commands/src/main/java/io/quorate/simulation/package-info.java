/**
 * The commands {@code quorate sim} and {@code quorate compare}.
 *
 * <p>The subpackage {@code compare} has the latter, and {@code workload} further workloads for {@code quorate demo}.
 */
@NullMarked
package io.quorate.simulation;

import org.jspecify.annotations.NullMarked;
