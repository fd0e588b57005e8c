/**
 * The common parts of protocol cores with one leader: heartbeats, leases and priorities, as plain
 * arithmetic on ticks. The package has no clock, thread, input or output. Each protocol decides
 * itself which voters form a quorum.
 */
@NullMarked
package io.quorate.runtime.core;

import org.jspecify.annotations.NullMarked;
