package io.quorate.runtime.history;

import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.FoundingRule;
import io.quorate.api.HistoryStatus;
import io.quorate.api.HistoryStatus.Kind;
import io.quorate.api.HistoryStatus.Problem;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.TlsStatus;
import io.quorate.api.Transport;
import io.quorate.api.TransportChangeStatus;
import io.quorate.api.internal.TransferBudget;
import io.quorate.runtime.dual.ChangeWatch;
import io.quorate.runtime.dual.DualTransport;
import io.quorate.runtime.host.EngineHold;
import io.quorate.runtime.housekeeping.Housekeeping;
import io.quorate.runtime.peer.GatedTransport;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.QueuedOnce;
import io.quorate.support.ReservedGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's transport, which delivers only the envelopes of peers that have the node's history. It sends to all but old
 * releases: a node of another history drops what it gets, as this one does.
 *
 * <p>It refuses the releases before 0.6.0. Those up to 0.3.0 send no hellos, and never pass. A boot of 0.4.0 or 0.5.0
 * passes until it gives one of the {@link ReleaseSigns}.
 */
public final class HistoryGate implements GatedTransport, EngineHold {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryGate.class);

    /**
     * What the node was started with.
     *
     * @param members its list of members, which includes the node
     * @param onProblem receives each problem when it arises; it must not block
     */
    public record Setup(
            ClusterId cluster,
            List<Member> members,
            GroupSettings settings,
            FoundingRule rule,
            Consumer<Problem> onProblem) {

        /** A setup that logs each problem, with the remedy for an application. */
        public Setup(ClusterId cluster, List<Member> members, GroupSettings settings, FoundingRule rule) {
            this(cluster, members, settings, rule, problem -> LOG.warn("{}", problem.message()));
        }
    }

    private final ClusterId cluster;
    private final NodeId self;
    private final HistoryStore store;
    private final Transport transport;
    private final Lanes lanes;
    private final MemberList list;
    private final Bootstrap bootstrap;
    private final Passes passes = new Passes();
    private final HistoryHandshake handshake;
    private final Problems problems;
    private final ConnectedNodes connections;
    private final Optional<ChangeWatch> change;

    /** The last hello of each sender since the last poll. */
    private final ConcurrentSkipListMap<NodeId, Hello> hellos = new ConcurrentSkipListMap<>();

    /** The address that each node has named in its last hello. */
    private final Map<NodeId, String> callers = new ConcurrentHashMap<>();

    /** What each sender has presented with its last refused envelope since the last poll. */
    private final ConcurrentSkipListMap<NodeId, Optional<UUID>> refused = new ConcurrentSkipListMap<>();

    /** The nodes whose last hello had no {@linkplain Hello#VERSION version}. */
    private final Set<NodeId> unversioned = ConcurrentHashMap.newKeySet();

    /** What each sender has presented with its last sign of an old release since the last poll. */
    private final ConcurrentSkipListMap<NodeId, Optional<UUID>> oldSigns = new ConcurrentSkipListMap<>();

    private volatile Predicate<Envelope> isOldSign = ReleaseSigns::isOld;

    /** Whether the peers are an application's single replicas, which alone have such sessions. */
    private volatile boolean hasSessions;

    private final QueuedOnce polling;
    private volatile Supplier<Membership> membership;
    private volatile Consumer<ConsensusError> onFailure = error -> LOG.error("{}", error.message());
    private volatile BooleanSupplier hasFailed = () -> false;
    private volatile boolean isRunning;

    private final CompletableFuture<Optional<ConsensusError>> firstAnswers = new CompletableFuture<>();

    /** Incremented by each poll, so that the timers of earlier ones do nothing. */
    private long polls;

    private HistoryGate(Setup setup, HistoryStore store, Transport transport, Lanes lanes) {
        GroupSettings settings = store.hasChangedEngine() ? GroupSettings.NONE : setup.settings();
        store.inherit(setup.members(), settings);
        store.refuseEdited(settings);
        this.cluster = setup.cluster();
        this.self = store.self().node();
        this.store = store;
        this.transport = transport;
        this.lanes = lanes;
        this.polling = new QueuedOnce(lanes::loop, this::poll);
        this.list = new MemberList(self, setup.members(), settings, store.record());
        this.bootstrap = new Bootstrap(store, list.listed(), settings, setup.rule(), transport.reconnectMax());
        this.handshake = new HistoryHandshake(cluster, store, list, bootstrap, passes, transport);
        this.problems = new Problems(self, setup.onProblem());
        this.connections = new ConnectedNodes(self, list, transport);
        this.membership = list::initial;
        this.change = transport instanceof DualTransport dual
                ? Optional.of(new ChangeWatch(dual, this::links, () -> hasFailed.getAsBoolean(), lanes))
                : Optional.empty();
    }

    /**
     * Puts a gate before a transport that is not started yet. The gate closes the transport and the lanes, also if this
     * method fails.
     *
     * @param transport presents {@link HistoryStore#boot} in its handshake
     * @param lanes its loop lane may block
     */
    public static HistoryGate open(Setup setup, HistoryStore store, Transport transport, Lanes lanes) {
        try {
            return new HistoryGate(setup, store, transport, lanes);
        } catch (RuntimeException | Error e) {
            lanes.close();
            transport.close();
            throw e;
        }
    }

    /**
     * Creates a transport behind a gate that runs on its node's pool.
     *
     * @param transports creates the transport, given what it must present in its handshake
     */
    public static HistoryGate onPool(
            Housekeeping pool, Setup setup, HistoryStore store, Function<UUID, Transport> transports) {
        return open(setup, store, transports.apply(store.boot()), pool.lanes());
    }

    // ---- the history ----

    @Override
    public Membership initialMembers() {
        return list.initial();
    }

    @Override
    public void guard(Supplier<Membership> members, Consumer<ConsensusError> failed) {
        membership = members;
        onFailure = failed;
    }

    @Override
    public void watchFailure(BooleanSupplier failed) {
        hasFailed = failed;
    }

    @Override
    public void found() {
        bootstrap.request();
        wake();
    }

    @Override
    public boolean holdsEngine() {
        return bootstrap.holdsEngine();
    }

    @Override
    public boolean isUnchallenged() {
        return bootstrap.isUnchallenged();
    }

    @Override
    public Optional<Member> caller(NodeId node) {
        return Optional.ofNullable(callers.get(node)).map(address -> Member.voter(node, address));
    }

    @Override
    public HistoryStatus status() {
        return new HistoryStatus(store.history().map(history -> history.id().toString()), problems.reported());
    }

    @Override
    public List<String> historyIds() {
        return store.history().map(History::ids).orElse(List.of());
    }

    /**
     * Whether this node has a history, and {@code id}, from a peer's {@link #status}, does not name it. Nodes that
     * founded or upgraded at the same time have different IDs until they meet.
     */
    public boolean isOther(String id) {
        return store.history().filter(history -> !history.hasId(id)).isPresent();
    }

    /** Reads the {@link RestoredFrom} record of the node's storage. */
    public String restoredFrom() {
        return store.restoredFrom();
    }

    /** Whether {@code id} names this node's history. */
    public boolean belongsTo(String id) {
        return store.history().filter(history -> history.hasId(id)).isPresent();
    }

    /**
     * Completes when the node has a history, or has heard what the peers that are up say. The result is the error for
     * which the node must stop, if they know that it has lost its data.
     */
    public CompletionStage<Optional<ConsensusError>> firstAnswers() {
        return firstAnswers;
    }

    // ---- receiving ----

    /** Adds a test for envelopes that only a release before 0.6.0 sends. It must not block. */
    public void addSignOfOldRelease(Predicate<Envelope> sign) {
        isOldSign = isOldSign.or(sign);
    }

    @Override
    public void listen(int group, EnvelopeListener listener) {
        if (group == ReservedGroups.SUBMIT) {
            hasSessions = true;
        }
        // A node that asks to join again has no history.
        transport.listen(group, group == ReservedGroups.REJOIN ? listener : new Filter(listener));
    }

    private final class Filter implements EnvelopeListener {
        private final EnvelopeListener listener;

        Filter(EnvelopeListener listener) {
            this.listener = listener;
        }

        @Override
        public void onEnvelope(Channel channel, Envelope envelope) {
            onEnvelope(channel, envelope, null);
        }

        @Override
        public void onEnvelope(Channel channel, Envelope envelope, @Nullable UUID presented) {
            if (admits(envelope, presented) && !showsOldRelease(envelope, presented)) {
                listener.onEnvelope(channel, envelope, presented);
            }
        }

        @Override
        public void onPeerDown(NodeId peer) {
            listener.onPeerDown(peer);
        }

        @Override
        public boolean isPrompt() {
            return listener.isPrompt();
        }
    }

    private boolean admits(Envelope envelope, @Nullable UUID presented) {
        if (passes.admit(envelope, presented)) {
            return true;
        }
        refused.put(envelope.from(), Optional.ofNullable(presented));
        wake();
        return false;
    }

    private boolean showsOldRelease(Envelope envelope, @Nullable UUID presented) {
        if (!unversioned.contains(envelope.from()) || !isOldSign.test(envelope)) {
            return false;
        }
        oldSigns.put(envelope.from(), Optional.ofNullable(presented));
        wake();
        return true;
    }

    private void onHello(Channel channel, Envelope envelope) {
        if (!envelope.cluster().equals(cluster) || !envelope.to().equals(self)) {
            return;
        }
        try {
            Hello hello = Hello.decode(envelope.payload());
            if (hello.from().equals(envelope.from()) && !hello.from().equals(self)) {
                if (envelope.generation() == 0) {
                    unversioned.add(hello.from());
                } else {
                    unversioned.remove(hello.from());
                }
                hellos.put(hello.from(), hello);
                wake();
            }
        } catch (IllegalArgumentException e) {
            LOG.warn("node {} sent an invalid message: {}", envelope.from(), e.getMessage());
        }
    }

    // ---- the loop lane ----

    private void wake() {
        if (isRunning) {
            polling.request();
        }
    }

    private void poll() {
        if (!isRunning) {
            return;
        }
        long delayNanos;
        try {
            delayNanos = exchange(membership.get(), lanes.nanoTime());
        } catch (ConsensusException e) {
            isRunning = false;
            onFailure.accept(e.error());
            firstAnswers.complete(Optional.of(e.error()));
            return;
        }
        long poll = ++polls;
        lanes.loopAfter(delayNanos, () -> {
            if (poll == polls) {
                poll();
            }
        });
    }

    /** Runs one round of the handshake, and returns the time until the next. */
    private long exchange(Membership current, long now) {
        for (Map.Entry<NodeId, Optional<UUID>> each; (each = refused.pollFirstEntry()) != null; ) {
            handshake.onRefused(each.getKey(), each.getValue(), now);
        }
        for (Map.Entry<NodeId, Optional<UUID>> each; (each = oldSigns.pollFirstEntry()) != null; ) {
            handshake.onOldSign(each.getKey(), each.getValue());
        }
        List<NodeId> heard = new ArrayList<>();
        for (Map.Entry<NodeId, Hello> each; (each = hellos.pollFirstEntry()) != null; ) {
            callers.put(each.getKey(), each.getValue().address());
            handshake.onHello(each.getValue(), now);
            heard.add(each.getKey());
        }
        if (connections.takeChanged()) {
            handshake.onChange(now);
        }
        List<NodeId> peers = connections.peers();
        handshake.judge(current, peers, now);
        connections.update(current, handshake.guests(now), handshake.hearsMajority(current, now), now);
        problems.update(handshake.problems(current, peers, now), now);
        if (!firstAnswers.isDone() && !handshake.awaitsAnswers(peers, now)) {
            firstAnswers.complete(Optional.empty());
        }
        long delayNanos = handshake.send(current, peers, now);
        askForReleases(heard, now);
        return delayNanos;
    }

    /** A replica that is sent no submit gives no sign of its release unless it is asked. */
    private void askForReleases(List<NodeId> nodes, long now) {
        for (NodeId node : nodes) {
            if (hasSessions && unversioned.contains(node) && handshake.isInContact(node, now)) {
                transport.send(Channel.MESSAGES, ReleaseSigns.question(cluster, self, node));
            }
        }
    }

    // ---- the rest of the transport ----

    @Override
    public void start() {
        if (store.history().isPresent()) {
            list.problem(store.record(), membership.get())
                    .ifPresent(problem -> problems.foundAtStart(problem, lanes.nanoTime()));
        }
        connections.start(membership.get(), lanes.nanoTime());
        transport.listen(ReservedGroups.HISTORY, EnvelopeListener.prompt(this::onHello));
        transport.start();
        change.ifPresent(ChangeWatch::start);
        bootstrap.onListening(lanes.nanoTime());
        isRunning = true;
        wake();
    }

    @Override
    public void unlisten(int group) {
        transport.unlisten(group);
    }

    @Override
    public String address() {
        return transport.address();
    }

    @Override
    public boolean send(Channel channel, Envelope envelope) {
        return handshake.maySendTo(envelope.to()) && transport.send(channel, envelope);
    }

    @Override
    public int payloadBytesMax() {
        return transport.payloadBytesMax();
    }

    @Override
    public TransferBudget transfers() {
        return transport.transfers();
    }

    @Override
    public int carriedBytesMax() {
        return transport.carriedBytesMax();
    }

    @Override
    public void updatePeers(List<Member> members) {
        connections.want(members);
        wake();
    }

    /** The links to the peers. A link to a node of another history, or of an old release, counts as not connected. */
    @Override
    public List<PeerLink> links() {
        List<NodeId> peers = connections.shown();
        return transport.links().stream()
                .filter(link -> peers.contains(link.peer()))
                .map(this::withProblem)
                .toList();
    }

    private PeerLink withProblem(PeerLink link) {
        Optional<Problem> other = problems.reported().stream()
                .filter(each -> each.kind() == Kind.OTHER_HISTORY || each.kind() == Kind.OLD_RELEASE)
                .filter(each -> each.node().equals(link.peer()))
                .findFirst();
        return other.map(problem -> link.refused(problem.description())).orElse(link);
    }

    @Override
    public TlsStatus tls() {
        return transport.tls();
    }

    @Override
    public Optional<TransportChangeStatus> transportChange() {
        return change.map(ChangeWatch::status);
    }

    @Override
    public void close() {
        isRunning = false;
        lanes.close();
        transport.close();
    }
}
