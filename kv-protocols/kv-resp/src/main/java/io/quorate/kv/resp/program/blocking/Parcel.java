package io.quorate.kv.resp.program.blocking;

import io.quorate.api.Bytes;

/**
 * The reply to a blocked client, until its front end collects it.
 *
 * @param key the key that has served it
 * @param before the {@link BlockingRequest#position} of that key before the request ran; for a plain pop, its receipt
 *     from the key's {@code Loans}, if its version has those
 * @param resets the {@link io.quorate.kv.resp.program.data.Databases#resets} of its database then
 */
public record Parcel(Bytes reply, Bytes key, Bytes before, Bytes after, int resets) {}
