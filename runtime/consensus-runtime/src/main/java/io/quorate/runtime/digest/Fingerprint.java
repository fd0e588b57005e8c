package io.quorate.runtime.digest;

import io.quorate.api.Bytes;

/**
 * The hashes of the bytes that a state has written.
 *
 * @param isCanonical whether equal states write equal bytes, so that a difference is proof
 * @param digest what replicas compare. Unless the bytes are canonical, it does not depend on their order, so a hash
 *     table's order of iteration does not change it
 * @param exact the SHA-256 of the bytes
 */
public record Fingerprint(boolean isCanonical, Bytes digest, Bytes exact) {}
