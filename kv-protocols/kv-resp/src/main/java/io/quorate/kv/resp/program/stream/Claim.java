package io.quorate.kv.resp.program.stream;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Reply;

/** Gives pending entries to one consumer, for XCLAIM and XAUTOCLAIM, and collects their replies. */
final class Claim {

    /**
     * The options of a claim.
     *
     * @param deliveries the new delivery count; negative if the request does not set one
     */
    record Terms(Bytes consumer, long idleMillisMin, boolean isJustId, long deliveredMillis, long deliveries) {}

    /** The outcome of claiming one pending entry. */
    enum Outcome {
        CLAIMED,
        NOT_IDLE,
        /** The stream no longer has the entry, so it is no longer pending. */
        DROPPED
    }

    private final StoredStream stream;
    private final ConsumerGroup group;
    private final Terms terms;
    private final Elements claimed;

    Claim(StoredStream stream, ConsumerGroup group, Terms terms, Reply reply) {
        ConsumerGroup.checkName(stream.db(), terms.consumer());
        this.stream = stream;
        this.group = group;
        this.terms = terms;
        this.claimed = new Elements(stream.db().budget(), reply);
    }

    Outcome tryToTake(PendingEntry pending) {
        StreamEntry entry = stream.get(pending.id());
        if (entry == null) {
            group.acknowledge(pending.id());
            return Outcome.DROPPED;
        }
        if (pending.idleMillis(stream.nowMillis()) < terms.idleMillisMin()) {
            return Outcome.NOT_IDLE;
        }
        take(entry, pending.deliveries());
        return Outcome.CLAIMED;
    }

    /** Claims an entry that is not pending (the option FORCE), if the stream has that entry. */
    void force(StreamId id) {
        StreamEntry entry = stream.get(id);
        if (entry != null) {
            take(entry, 1);
        }
    }

    private void take(StreamEntry entry, long deliveriesBefore) {
        if (claimed.count() == 0) {
            group.touchConsumer(stream, terms.consumer());
        }
        long counted = deliveriesBefore + (terms.isJustId() ? 0 : 1);
        group.putPending(new PendingEntry(
                entry.id(),
                terms.consumer(),
                terms.deliveredMillis(),
                terms.deliveries() < 0 ? counted : terms.deliveries()));
        if (terms.isJustId()) {
            claimed.add().bulk(entry.id().toString());
        } else {
            entry.write(claimed.add(), stream.db().budget());
        }
    }

    void writeClaimed(Reply reply) {
        claimed.writeArray(reply);
    }
}
