/**
 * Delay and bandwidth between real transports on one machine. Each replica's {@link RoutedTransport} reaches its peers
 * through a {@link LinkEmulator}.
 */
@NullMarked
package io.quorate.bench.link;

import org.jspecify.annotations.NullMarked;
