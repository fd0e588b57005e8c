package io.quorate.kv.protocol;

import java.util.function.LongSupplier;

/**
 * A metric of one client protocol.
 *
 * @param name the metric's dot-separated name, which starts with the protocol's name
 * @param value reads the present value on any thread, without blocking
 */
public record FrontEndGauge(String name, String description, LongSupplier value) {}
