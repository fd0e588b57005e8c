package io.quorate.paxos.core;

/** A proposal in flight: a slot that a leader has proposed, until it is chosen. */
final class Flight {

    final Item item;

    /** The voters that have durably accepted this proposal, as a bit mask of {@link Quorums}. */
    long acceptedBy;

    boolean chosen;

    /** The tick at which this proposal was last sent. */
    long sentAt;

    /** The sequence number of the first message that carried this proposal; 0 if it was not sent yet. */
    long seq;

    Flight(Item item, long now) {
        this.item = item;
        this.sentAt = now;
    }
}
