package io.quorate.kv.protocol.meter;

/**
 * What some requests amount to.
 *
 * @param errors how many of them ended with an error
 * @param nanos the sum of the times that their clients saw
 * @param bytes the sum of their sizes, with their replies
 */
public record Tally(long requests, long errors, long nanos, long bytes) {

    Tally plus(Tally other) {
        return new Tally(requests + other.requests, errors + other.errors, nanos + other.nanos, bytes + other.bytes);
    }
}
