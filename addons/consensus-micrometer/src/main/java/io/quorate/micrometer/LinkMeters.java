package io.quorate.micrometer;

import io.micrometer.core.instrument.Meter;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The meters of the link to a peer. Until the link exists, its gauges are NaN and its counters 0. */
record LinkMeters(MeterFactory meters, NodeId peer, Supplier<List<PeerLink>> links) {

    List<Meter> bind() {
        return List.of(
                level("connected", "1 if the link is up.", link -> link.connected() ? 1 : 0),
                level(
                        "round.trip.seconds",
                        "The round-trip time: the shortest of the last three pings.",
                        link -> link.roundTripNanos() / 1e9),
                level("queued.envelopes", "Envelopes waiting to be sent.", PeerLink::queued),
                count("sent.envelopes", "Envelopes sent.", PeerLink::sent),
                count("sent.bytes", "Payload bytes sent.", PeerLink::sentBytes),
                count("batches", "Writes to the network.", PeerLink::batches),
                count("wire.bytes", "Bytes sent, after compression.", PeerLink::wireBytes),
                count("received.envelopes", "Envelopes received.", PeerLink::received),
                count("received.bytes", "Payload bytes received.", PeerLink::receivedBytes),
                count("dropped.envelopes", "Envelopes dropped.", PeerLink::dropped),
                count("connects", "Connections established.", PeerLink::connects));
    }

    private Meter level(String name, String description, ToDoubleFunction<PeerLink> value) {
        return ofPeer().gauge("link." + name, description, () -> read(value, Double.NaN));
    }

    private Meter count(String name, String description, ToDoubleFunction<PeerLink> value) {
        return ofPeer().counter("link." + name, description, () -> read(value, 0));
    }

    private MeterFactory ofPeer() {
        return meters.tagged("peer", peer.toString());
    }

    private double read(ToDoubleFunction<PeerLink> value, double ifMissing) {
        return links.get().stream()
                .filter(link -> link.peer().equals(peer))
                .mapToDouble(value)
                .findFirst()
                .orElse(ifMissing);
    }
}
