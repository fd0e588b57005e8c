package io.quorate.bench.transport;

/**
 * The envelopes that are kept in flight.
 *
 * @param batch the number of envelopes that are sent together
 * @param slots the number of batches in flight; a slot sends again when its whole batch is back
 */
record Traffic(int batch, int slots) {

    static final Traffic ROUND_TRIP = new Traffic(1, 1);

    @Override
    public String toString() {
        return equals(ROUND_TRIP) ? "round trip" : slots + " batches of " + batch;
    }
}
