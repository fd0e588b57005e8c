package io.quorate.runtime.history;

import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.HistoryStatus.Problem;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Exchanges hellos with the peers, and grants a pass to those with the same history. Used on one lane, which it blocks
 * while it writes.
 *
 * <p>Invariant: a peer has a pass only while the two have durably stored the same founders.
 */
final class HistoryHandshake {

    /** The interval of hellos after a change, when an answer is likely and others wait for it. */
    private static final long EAGER_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

    private static final long EAGER_NANOS = TimeUnit.SECONDS.toNanos(4);
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The interval when all is known. A peer that does not list this node cannot ask for news. */
    private static final long SETTLED_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final ClusterId cluster;
    private final HistoryStore store;
    private final MemberList list;
    private final Bootstrap bootstrap;
    private final Passes passes;
    private final Transport transport;
    private final Map<NodeId, Contact> contacts = new TreeMap<>();

    /** What the node is waiting for, while it has no history. */
    private Optional<Problem> waiting = Optional.empty();

    private long changedNanos;

    private volatile Set<NodeId> oldReleases = Set.of();

    HistoryHandshake(
            ClusterId cluster,
            HistoryStore store,
            MemberList list,
            Bootstrap bootstrap,
            Passes passes,
            Transport transport) {
        this.cluster = cluster;
        this.store = store;
        this.list = list;
        this.bootstrap = bootstrap;
        this.passes = passes;
        this.transport = transport;
    }

    private Contact contact(NodeId node) {
        return contacts.computeIfAbsent(node, Contact::new);
    }

    /** Notes the start, or a change of the peers. */
    void onChange(long now) {
        changedNanos = now;
    }

    void onHello(Hello hello, long now) {
        if (contact(hello.from()).onHello(hello, now)) {
            onChange(now);
        }
    }

    void onRefused(NodeId from, Optional<UUID> presented, long now) {
        contact(from).onRefused(presented, now);
    }

    void onOldSign(NodeId from, Optional<UUID> presented) {
        contact(from).onOldSign(presented);
    }

    boolean isInContact(NodeId node, long now) {
        return contact(node).isInContact(now);
    }

    /**
     * Stores what the hellos have taught, and updates the passes.
     *
     * @param current the engine's membership
     * @throws ConsensusException if the storage has failed, or replaces a lost one
     */
    void judge(Membership current, List<NodeId> peers, long now) {
        HistoryRecord before = store.record();
        try {
            Bootstrap.Survey survey = survey(peers, now);
            if (store.history().isEmpty()) {
                waiting = bootstrap.advance(survey, now);
            }
            bootstrap.watchCallers(survey, now);
            store.history().ifPresent(own -> store.save(learn(own, current)));
        } catch (ConsensusException e) {
            // The record is unchanged, and the next round tries again.
            if (!(e.error() instanceof ConsensusError.DiskFull)) {
                throw e;
            }
        }
        if (!store.record().equals(before)) {
            onChange(now);
            contacts.values().forEach(Contact::hurry);
        }
        if (store.history().isPresent()) {
            boolean isMisled = list.isMisled(store.history().orElseThrow(), current);
            contacts.forEach((node, contact) -> contact.judge(store, wasAdded(node, current), isMisled, passes));
        }
    }

    private static boolean wasAdded(NodeId node, Membership current) {
        return current.version() > 0 && current.contains(node);
    }

    /** Whether this node has no history, and a peer that may know of one has yet to answer. */
    boolean awaitsAnswers(List<NodeId> peers, long now) {
        return store.history().isEmpty() && bootstrap.awaitsAnswers(survey(peers, now), now);
    }

    private Bootstrap.Survey survey(List<NodeId> peers, long now) {
        List<Hello> hellos = new ArrayList<>();
        List<Problem> old = new ArrayList<>();
        boolean hasUnknownCaller = false;
        for (Contact contact : contacts.values()) {
            if (contact.isRecent(now)) {
                contact.lastHello().ifPresent(hellos::add);
            }
            contact.oldRelease(store.self().node(), now).ifPresent(old::add);
            hasUnknownCaller |= contact.callsWithoutHello(now);
        }
        return new Bootstrap.Survey(
                hellos,
                old,
                hasUnknownCaller,
                transport.refusedStranger(),
                transport.links().stream()
                        .filter(link -> peers.contains(link.peer()))
                        .toList());
    }

    private HistoryRecord learn(History own, Membership current) {
        History merged = list.corrected(own, current);
        for (Contact contact : contacts.values()) {
            merged = contact.history()
                    .filter(merged::isSameAs)
                    .map(merged::mergedWith)
                    .orElse(merged);
        }
        HistoryRecord record = store.record().with(merged);
        return current.version() == 0
                ? record
                : record.withList(current.voters()).withList(MemberList.ids(current));
    }

    /** The callers that need an answer, whether or not they are peers. */
    List<Member> guests(long now) {
        return contacts.values().stream()
                .flatMap(each -> each.asGuest(now).stream())
                .toList();
    }

    /** Whether this node and the peers that it is in contact with are a majority of the voters. */
    boolean hearsMajority(Membership current, long now) {
        long heard = current.voters().stream()
                .filter(voter -> voter.equals(store.self().node())
                        || (contacts.containsKey(voter) && contact(voter).isInContact(now)))
                .count();
        return 2 * heard > current.voters().size();
    }

    /** Sends the hellos that are due, and returns the time until more may be. */
    long send(Membership current, List<NodeId> peers, long now) {
        long interval = now - changedNanos < EAGER_NANOS ? EAGER_INTERVAL_NANOS : INTERVAL_NANOS;
        peers.forEach(this::contact);
        oldReleases = contacts.keySet().stream()
                .filter(node -> contact(node).isOnlyOldRelease(now))
                .collect(Collectors.toUnmodifiableSet());
        boolean areConnected = true;
        for (PeerLink link : transport.links()) {
            if (peers.contains(link.peer())) {
                contact(link.peer()).onLink(link);
                areConnected &= link.connected();
            }
        }
        boolean areSettled = true;
        for (Map.Entry<NodeId, Contact> each : contacts.entrySet()) {
            Contact contact = each.getValue();
            boolean isAsked = peers.contains(each.getKey());
            boolean isSettled = contact.isSettled(store);
            areSettled &= !isAsked || isSettled;
            // A mere reply wants none, or two nodes that refuse each other would never rest.
            boolean asks = isAsked && contact.takeRequestDue(isSettled ? SETTLED_INTERVAL_NANOS : interval, now);
            if (contact.takeReplyDue() || asks) {
                send(each.getKey(), hello(each.getKey(), asks, current));
            }
        }
        long delay = areSettled ? INTERVAL_NANOS : interval;
        boolean isWatching = !areConnected || bootstrap.isListening(now);
        return isWatching ? Math.min(delay, Bootstrap.CALL_NANOS) : delay;
    }

    private Hello hello(NodeId to, boolean asks, Membership current) {
        Optional<History> own = store.history();
        return new Hello(
                store.self(),
                store.boot(),
                contact(to).lastHello().map(Hello::boot).orElse(Hello.NO_ECHO),
                list.own().address(),
                asks,
                own.isEmpty()
                        ? bootstrap.standing()
                        : new Hello.Belongs(
                                own.get(),
                                listsPeer(own.get(), to, current),
                                wasAdded(to, current),
                                list.isMisled(own.get(), current),
                                contact(to)
                                        .lastHello()
                                        .filter(theirs -> theirs.standing() instanceof Hello.Fresh)
                                        .map(theirs -> store.hasMetOtherThan(theirs.sender()))
                                        .orElse(false)));
    }

    private boolean listsPeer(History own, NodeId peer, Membership current) {
        return store.hasManyGroups() || (current.contains(peer) && !list.isMisled(own, current));
    }

    private void send(NodeId to, Hello hello) {
        if (maySendTo(to)) {
            transport.send(Channel.MESSAGES, hello.envelopeTo(to, cluster));
        }
    }

    /**
     * False for a release before 0.6.0. It would take a member that sends, but answers none of its requests, for one
     * without programs, and refuse their calls. May be called on any thread.
     */
    boolean maySendTo(NodeId node) {
        return !oldReleases.contains(node);
    }

    List<Problem> problems(Membership current, List<NodeId> peers, long now) {
        if (store.history().isEmpty()) {
            return waiting.stream().toList();
        }
        List<Problem> problems = new ArrayList<>();
        list.problem(store.record(), current).ifPresent(problems::add);
        contacts.forEach((node, contact) ->
                contact.problem(store, peers.contains(node), now).ifPresent(problems::add));
        return problems;
    }
}
