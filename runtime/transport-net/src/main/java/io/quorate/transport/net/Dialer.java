package io.quorate.transport.net;

import io.quorate.api.Channel;
import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.support.net.AddressRace;
import io.quorate.support.net.AddressRace.Order;
import io.quorate.support.net.HostLookups;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the IP address for each connection to one peer, among those of its name and its {@link CallerAddress}. The
 * name comes first. Its monitor guards its state, and is never held while a race is started or ended.
 *
 * <p>The race ends before the handshake, since a second greeting would replace the connection of the first. So an
 * address that wins and then fails the handshake comes last in the next race.
 */
final class Dialer {

    private static final Logger LOG = LoggerFactory.getLogger(Dialer.class);

    private static final int FAILED_MAX = 64;

    /** The attempts of one channel. */
    private static final class Attempts {
        /** The addresses that have failed a handshake, the longest ago first. */
        final Set<InetAddress> failed = new LinkedHashSet<>();

        @Nullable
        Dial<?> latest;

        boolean isEstablished;
    }

    /**
     * A race to the peer.
     *
     * @param another prepares another race of the same kind
     */
    private record Dial<T>(HostPort target, AddressRace<T> race, Supplier<AddressRace<T>> another, Consumer<T> close) {}

    private final NodeId peer;
    private final HostLookups lookups;
    private final long timeoutNanos;
    private final CallerAddress caller = new CallerAddress();
    private final Map<Channel, Attempts> channels = new EnumMap<>(Channel.class);

    /** The address of the last successful handshake. */
    private @Nullable InetAddress lastGood;

    /** The race that checks whether the connection is still at the right address. */
    private @Nullable CompletableFuture<?> check;

    private volatile boolean isClosed;

    Dialer(NodeId peer, HostLookups lookups, long timeoutNanos) {
        this.peer = peer;
        this.lookups = lookups;
        this.timeoutNanos = timeoutNanos;
    }

    private Attempts attempts(Channel channel) {
        return channels.computeIfAbsent(channel, each -> new Attempts());
    }

    /** See {@link Link#dial}. */
    <T> CompletableFuture<T> dial(
            Channel channel,
            HostPort target,
            ScheduledExecutorService loop,
            Function<InetSocketAddress, CompletableFuture<T>> connect,
            Consumer<T> close) {
        Supplier<AddressRace<T>> races =
                () -> new AddressRace<>(lookups, target.host(), target.port(), timeoutNanos, loop, connect, close);
        Dial<T> dial = new Dial<>(target, races.get(), races, close);
        return dial.race.start(begin(channel, dial));
    }

    /** Learns from the channel's previous attempt, and returns the order for this one. */
    private synchronized Function<List<InetAddress>, Order> begin(Channel channel, Dial<?> dial) {
        Attempts attempts = attempts(channel);
        Dial<?> previous = attempts.latest;
        if (previous != null && !attempts.isEstablished) {
            Optional<InetAddress> winner = previous.race.winner();
            if (winner.isPresent()) {
                attempts.failed.remove(winner.get());
                attempts.failed.add(winner.get());
            } else {
                attempts.failed.removeAll(candidates(previous.target));
            }
        }
        if (attempts.failed.size() > FAILED_MAX) {
            attempts.failed.remove(attempts.failed.iterator().next());
        }
        attempts.latest = dial;
        attempts.isEstablished = false;
        List<InetAddress> failed = List.copyOf(attempts.failed);
        InetAddress preferred = lastGood;
        return named -> order(named, calling(dial.target, named), preferred, failed);
    }

    private List<InetAddress> candidates(HostPort target) {
        List<InetAddress> named = lookups.addresses(target.host());
        return Stream.concat(named.stream(), calling(target, named).stream()).toList();
    }

    private static Order order(
            List<InetAddress> named,
            List<InetAddress> calling,
            @Nullable InetAddress preferred,
            List<InetAddress> failed) {
        List<InetAddress> first = new ArrayList<>(named);
        if (first.remove(preferred)) {
            first.add(0, preferred);
        }
        first.removeAll(failed);
        return new Order(
                first,
                calling.stream().filter(each -> !failed.contains(each)).toList(),
                failed.stream()
                        .filter(each -> named.contains(each) || calling.contains(each))
                        .toList());
    }

    /**
     * The caller's address, if it is worth a try. An IP address in the membership is meant as it is, and a call from
     * loopback for a name elsewhere comes from a proxy on this machine.
     */
    private List<InetAddress> calling(HostPort target, List<InetAddress> named) {
        boolean isLocal = named.stream().anyMatch(InetAddress::isLoopbackAddress);
        return caller
                .find()
                .filter(from -> HostLookups.isName(target.host()) && !named.contains(from))
                .filter(from -> isLocal || !from.isLoopbackAddress())
                .stream()
                .toList();
    }

    /** Records that the handshake has succeeded on the connection that has won. */
    synchronized void established(Channel channel) {
        Attempts attempts = attempts(channel);
        attempts.isEstablished = true;
        attempts.failed.clear();
        Dial<?> dial = attempts.latest;
        if (dial == null) {
            return;
        }
        lastGood = dial.race.winner().orElse(null);
        if (channel == Channel.MESSAGES && lastGood != null && !hasWonByName(dial)) {
            LOG.info(
                    "node {} is at {}, from where it calls; the lookups of '{}' do not say so yet",
                    peer,
                    lastGood.getHostAddress(),
                    dial.target.host());
        }
    }

    private boolean hasWonByName(Dial<?> dial) {
        return dial.race
                .winner()
                .filter(lookups.addresses(dial.target.host())::contains)
                .isPresent();
    }

    /**
     * Records that the peer has called, and passed the handshake.
     *
     * @param reconnect runs if the connections to the peer turn out to lead to the wrong address
     */
    void called(InboundSession session, UUID process, InetAddress from, Runnable reconnect) {
        CallerAddress.News news = caller.opened(session, process, from);
        if (news == CallerAddress.News.NONE) {
            return;
        }
        latest().forEach(dial -> dial.race.reconsider());
        Optional<Dial<?>> connected = connected();
        if (news == CallerAddress.News.MOVED) {
            connected.ifPresent(dial -> check(dial, from, reconnect));
            return;
        }
        LOG.warn(
                "two processes call as node {}, one of them from {}: stop the one that is not at its address",
                peer,
                from.getHostAddress());
        if (!latest().stream().allMatch(this::hasWonByName)) {
            reconnect.run();
        }
    }

    void hungUp(InboundSession session) {
        caller.closed(session);
    }

    private synchronized List<Dial<?>> latest() {
        List<Dial<?>> dials = new ArrayList<>();
        for (Attempts attempts : channels.values()) {
            if (attempts.latest != null) {
                dials.add(attempts.latest);
            }
        }
        return dials;
    }

    private synchronized Optional<Dial<?>> connected() {
        Attempts attempts = attempts(Channel.MESSAGES);
        return attempts.isEstablished ? Optional.ofNullable(attempts.latest) : Optional.empty();
    }

    /**
     * A host that has vanished closes no connection. So if the peer calls from elsewhere, this races again, and gives
     * the connection up if another address wins in spite of a head start.
     */
    private <T> void check(Dial<T> dial, InetAddress from, Runnable reconnect) {
        InetAddress current = dial.race.winner().orElse(from);
        if (current.equals(from) || !HostLookups.isName(dial.target.host())) {
            return;
        }
        AddressRace<T> race = dial.another.get();
        CompletableFuture<T> won = race.start(named -> new Order(
                named.contains(current) ? List.of(current) : named,
                Stream.of(List.of(current), calling(dial.target, named), named)
                        .flatMap(List::stream)
                        .toList(),
                List.of()));
        replaceCheck(won);
        if (isClosed) {
            won.cancel(false);
        }
        won.thenAccept(connection -> {
            dial.close.accept(connection);
            if (!race.winner().equals(Optional.of(current)) && connected().equals(Optional.of(dial))) {
                reconnect.run();
            }
        });
    }

    /** Ends the check in progress. The attempts are ended by those who have begun them. */
    void close() {
        isClosed = true;
        replaceCheck(null);
    }

    private void replaceCheck(@Nullable CompletableFuture<?> next) {
        CompletableFuture<?> previous;
        synchronized (this) {
            previous = check;
            check = next;
        }
        if (previous != null) {
            previous.cancel(false);
        }
    }
}
