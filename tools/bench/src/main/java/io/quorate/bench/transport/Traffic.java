package io.quorate.bench.transport;

/**
 * How many envelopes (transport messages) the benchmark keeps in flight.
 *
 * @param batch the number of envelopes that are sent together
 * @param slots the number of batches in flight; each has a numbered slot, which sends its next batch when the whole
 *     previous one has been echoed
 */
record Traffic(int batch, int slots) {

    static final Traffic ROUND_TRIP = new Traffic(1, 1);

    @Override
    public String toString() {
        return equals(ROUND_TRIP) ? "round trip" : slots + " batches of " + batch;
    }
}
