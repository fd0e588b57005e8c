package io.quorate.runtime.verdict;

import io.quorate.api.Bytes;
import io.quorate.runtime.support.Fields;

/**
 * A replica's answer to a peer.
 *
 * @param docket with a report or a verdict only once that is durable
 * @param isInformed whether the replica has learned the group's verdicts since it started, and so may try new steps
 * @param knowsAsker whether the peer is among its members. Any report that it makes later then counts that peer
 * @param hasStopped whether the replica applies nothing more until it is restarted
 */
record Testimony(Docket docket, boolean isInformed, boolean knowsAsker, boolean hasStopped) {

    Bytes encode() {
        return Fields.write(out -> {
            docket.writeTo(out);
            out.writeBoolean(isInformed);
            out.writeBoolean(knowsAsker);
            out.writeBoolean(hasStopped);
        });
    }

    static Testimony decode(Bytes encoded) {
        return Fields.read(
                encoded,
                in -> new Testimony(Docket.readFrom(in), in.readBoolean(), in.readBoolean(), in.readBoolean()));
    }
}
