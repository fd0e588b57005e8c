/**
 * Building blocks for cores of leader-based protocols: heartbeats, elections, leases, priorities
 * and log retention, as plain arithmetic on ticks. The package uses no clock, thread or I/O. Each
 * protocol defines its own quorums.
 */
@NullMarked
package io.quorate.runtime.core;

import org.jspecify.annotations.NullMarked;
