package io.quorate.runtime.dual;

import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Handshake;
import io.quorate.api.Member;
import io.quorate.api.PeerLink;
import io.quorate.api.TlsStatus;
import io.quorate.api.Transport;
import io.quorate.api.TransportChange;
import io.quorate.api.internal.TransferBudget;
import io.quorate.support.ThreadSet;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Two transports as one: the main one at the members' addresses, and a second one at their {@link SecondAddresses}. It
 * receives from both, and sends each envelope over one.
 */
public final class DualTransport implements Transport {

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    final Transport main;
    final Transport second;
    final Handshake handshake;
    final TransportChange change;

    private final Routes routes;
    private final ThreadSet closer = new ThreadSet();
    private final AtomicBoolean isClosed = new AtomicBoolean();

    DualTransport(Transport main, Transport second, Handshake handshake, TransportChange change) {
        this.main = main;
        this.second = second;
        this.handshake = handshake;
        this.change = change;
        this.routes = new Routes(main, second);
    }

    @Override
    public void listen(int group, EnvelopeListener listener) {
        MergedListener merged = new MergedListener(listener, routes);
        main.listen(group, merged.at(main));
        second.listen(group, merged.at(second));
    }

    @Override
    public void unlisten(int group) {
        main.unlisten(group);
        second.unlisten(group);
    }

    @Override
    public void start() {
        main.start();
        try {
            second.start();
        } catch (ConsensusException e) {
            throw new ConsensusException(
                    new ConsensusError.Invalid(
                            "the second port of the transport change, at the member's port plus %d, cannot be opened with the change's settings: %s"
                                    .formatted(change.portOffset(), e.error().message())),
                    e);
        }
    }

    @Override
    public String address() {
        return main.address();
    }

    @Override
    public boolean send(Channel channel, Envelope envelope) {
        int size = envelope.payload().size();
        if (size > carriedBytesMax()) {
            throw new ConsensusError.TooLarge("payload", size, carriedBytesMax()).asException();
        }
        Transport first = routes.transportTo(envelope.to());
        if (first.send(channel, envelope)) {
            return true;
        }
        // The link may have failed since the last look. If its queue is only full, the route stays.
        routes.follow();
        Transport now = routes.find(envelope.to()).map(Route::transport).orElse(first);
        return !now.equals(first) && now.send(channel, envelope);
    }

    @Override
    public int payloadBytesMax() {
        return Math.min(main.payloadBytesMax(), second.payloadBytesMax());
    }

    @Override
    public TransferBudget transfers() {
        return main.transfers();
    }

    @Override
    public Optional<String> refusedStranger() {
        return main.refusedStranger().or(second::refusedStranger);
    }

    @Override
    public Duration reconnectMax() {
        return Collections.max(List.of(main.reconnectMax(), second.reconnectMax()));
    }

    @Override
    public int carriedBytesMax() {
        return Math.min(main.carriedBytesMax(), second.carriedBytesMax());
    }

    @Override
    public void updatePeers(List<Member> members) {
        main.updatePeers(members);
        second.updatePeers(new SecondAddresses(change.portOffset()).of(members));
    }

    @Override
    public List<PeerLink> links() {
        return routes.follow();
    }

    @Override
    public TlsStatus tls() {
        TlsStatus ofMain = main.tls();
        TlsStatus ofSecond = second.tls();
        return new TlsStatus(
                Stream.concat(ofMain.certificates().stream(), ofSecond.certificates().stream())
                        .distinct()
                        .toList(),
                ofMain.problem().or(ofSecond::problem),
                ofMain.isOn() && ofSecond.isOn());
    }

    /** Closes both at the same time, since each may take all the time that a transport has. */
    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        closer.factory("second-port-close").newThread(second::close).start();
        try {
            main.close();
        } finally {
            closer.awaitExit(CLOSE_TIMEOUT);
        }
    }
}
