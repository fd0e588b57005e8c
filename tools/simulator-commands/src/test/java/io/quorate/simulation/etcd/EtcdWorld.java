package io.quorate.simulation.etcd;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvError;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperationCodec;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.SessionCall;
import io.quorate.kv.etcd.program.EtcdProgram;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Place;
import io.quorate.kv.etcd.program.Reply;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.program.Summary;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.v3.Event;
import io.quorate.kv.etcd.v3.ResponseOp;
import io.quorate.kv.program.Programs;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.simulation.server.DecidedCall;
import io.quorate.simulation.server.HostScheduler;
import io.quorate.simulation.server.SimulatedServer;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Clients of etcd's API at every node of a world. The model follows the decided commands; every response, every watch
 * and the stored history must agree with it.
 */
final class EtcdWorld implements SimServer {

    /** No outage of this length may cost a lease its life. */
    private static final long OUTAGE_MILLIS = 1_300;

    /** The part of an outage that the program may miss, between two wake-ups. */
    private static final long UNNOTICED_MILLIS = 400;

    private static final int WATCH_CLIENTS = 4;

    /** An execution of a write that no client has been told of yet. */
    private record Execution(long sequence, Object outcome) {}

    final EtcdModel model = new EtcdModel();
    final RandomRequests requests;
    final List<WatchClient> watchClients = new ArrayList<>();

    private final Map<NodeId, EtcdNode> nodes = new LinkedHashMap<>();
    private final int scale;
    private final Set<String> seen;
    private final VersionedStore reference;
    private final Set<List<Long>> sessionCalls = new HashSet<>();
    private final Map<Request, List<Execution>> executions = new HashMap<>();
    private long executed;
    private final Map<NodeId, Long> returned = new HashMap<>();
    private long acknowledged = 1;
    private long checkedRevision = 1;
    private long lastMillis;
    private long outageEndMillis;
    private long graceMillis;
    private Summary summary = new Summary(1, 0, 0, 0, 0, 0, false);

    /**
     * Creates a world.
     *
     * @param seen collects the rare things that have happened
     */
    EtcdWorld(long seed, Set<String> seen) {
        SimRandom random = new SimRandom(seed).split("etcd");
        this.scale = seed % 7 == 0 ? 8 : (int) random.between(1, 2);
        this.seen = seen;
        this.requests = new RandomRequests(random, model);
        this.reference = newStore();
        for (int i = 0; i < WATCH_CLIENTS; i++) {
            watchClients.add(new WatchClient(this, random.split(i)));
        }
    }

    VersionedStore newStore() {
        return new VersionedStore(
                SimulatedServer.emptyStore(), new KeptWindow(20, 1 << 16), Programs.of(new EtcdProgram(scale)));
    }

    /** The last boot of each node. */
    Collection<EtcdNode> nodes() {
        return nodes.values();
    }

    void note(String what) {
        seen.add(what);
    }

    @Override
    public StateMachine newMachine() {
        return new KvStateMachine(reference);
    }

    @Override
    public Instance boot(SimHost host) {
        EtcdNode node = new EtcdNode(this, host);
        nodes.put(host.id(), node);
        return node;
    }

    @Override
    public Bytes command(SimRandom random, long nowMillis) {
        return KvCommandCodec.encode(
                new KvCommand(new KvCommand.Tick(), Optional.empty(), HostScheduler.START_MILLIS + nowMillis));
    }

    @Override
    public Optional<String> decided(Bytes encoded, Bytes result) {
        KvCommand command = KvCommandCodec.decode(encoded);
        KvOutcome outcome = KvOperationCodec.decodeOutcome(result);
        long now = reference.timeMillis();
        if (now - lastMillis > OUTAGE_MILLIS) {
            outageEndMillis = now;
            graceMillis = 3 * (now - lastMillis - UNNOTICED_MILLIS);
            note(model.leases().isEmpty() ? "an outage" : "an outage with leases");
        }
        lastMillis = now;
        List<DecidedCall> calls = DecidedCall.in(command, outcome);
        if (calls.size() > 1) {
            note("a merged entry");
        }
        for (DecidedCall call : calls) {
            if (call.outcome() instanceof KvOutcome.Rejected rejected && rejected.error() instanceof KvError.Invalid) {
                return Optional.of("the program has failed: " + rejected.error().message());
            }
            if (call.session().isEmpty()) {
                return followExpiry(now).or(this::checkHistory);
            }
            SessionCall session = call.session().get();
            if (call.outcome() instanceof KvOutcome.Replied replied
                    && sessionCalls.add(List.of(session.session(), session.sequence()))) {
                followWrites(Request.decodeAll(call.requests().orElseThrow()), Reply.decode(replied.reply()), now);
            }
        }
        return calls.isEmpty() ? Optional.empty() : checkHistory();
    }

    private void followWrites(List<Request> batch, Reply reply, long now) {
        for (Request request : batch.subList(0, reply.results().size())) {
            executions
                    .computeIfAbsent(request, same -> new ArrayList<>())
                    .add(new Execution(executed++, model.write(request, now)));
        }
    }

    private Result query(Request request) {
        ProgramCall call = new ProgramCall(EtcdProgram.NAME, List.of(EtcdProgram.READ, request.encode()));
        Reply reply = Reply.decode(reference.programs().query(call, KvLimits.DEFAULT, 0));
        summary = reply.summary();
        return reply.results().get(0);
    }

    /** The program decides when a lease ends, so the model only checks that it was not too early. */
    private Optional<String> followExpiry(long now) {
        List<Long> ended = model.leases().keySet().stream()
                .filter(id -> query(new Request.Inspect(id, Optional.empty())) == Result.Refusal.LEASE_NOT_FOUND)
                .collect(Collectors.toCollection(ArrayList::new));
        while (!ended.isEmpty()) {
            long owner = storedEvents(model.revision() + 1, model.revision() + 1).stream()
                    .map(event -> event.getPrevKv().getLease())
                    .filter(ended::contains)
                    .findFirst()
                    .orElse(ended.get(0));
            EtcdModel.Lease lease = model.leases().get(owner);
            long graceEndMillis = outageEndMillis + Math.min(graceMillis, lease.seconds() * 1_000);
            if (now < Math.max(lease.deadlineMillis(), graceEndMillis)) {
                return Optional.of("the lease " + owner + " has expired too early, at " + now + ": " + lease);
            }
            note("an expiry");
            ended.remove(Long.valueOf(owner));
            model.write(new Request.Revoke(owner), now);
        }
        return Optional.empty();
    }

    private List<Event> storedEvents(long first, long last) {
        List<Event> events = new ArrayList<>();
        Place next = Place.startOf(first);
        while (next.revision() <= Math.min(last, summary.revision())
                && query(new Request.Events(KeySpan.ALL, next, true)) instanceof Result.Events page) {
            page.changes().stream()
                    .filter(change -> change.entry().modRevision() <= last)
                    .map(Protos::of)
                    .forEach(events::add);
            next = page.next();
        }
        return events;
    }

    /** The model has a deletion from its first step on, and the store only after its last. */
    private Optional<String> checkHistory() {
        query(new Request.AwaitDeletion());
        long revision = summary.revision();
        if (revision != model.revision() && revision != model.revision() - 1) {
            return Optional.of("the store is at revision " + revision + ", and the model at " + model.revision());
        }
        if (summary.swept() > model.compacted()) {
            return Optional.of("the sweep has passed the compacted revision: " + summary);
        }
        if (revision < model.revision()) {
            note("a deletion in steps");
        }
        List<Event> stored = storedEvents(checkedRevision + 1, revision);
        List<Event> expected = model.events(checkedRevision + 1, revision);
        checkedRevision = revision;
        return stored.equals(expected)
                ? Optional.empty()
                : Optional.of("the history has " + stored + " instead of " + expected);
    }

    /** Makes a call, and fails the world unless the model explains its outcome. */
    CompletableFuture<?> call(EtcdNode node, Request request, boolean isSerializable) {
        long executedBefore = executed;
        long acknowledgedBefore = acknowledged;
        long revisionMin = isSerializable ? returnedBy(node) : acknowledged;
        return Protos.call(node.store(), request, isSerializable)
                .handle((response, failure) -> failure == null ? response : EtcdException.of(failure))
                .thenAccept(answer -> {
                    if (answer instanceof EtcdException error && leavesOutcomeOpen(error)) {
                        note("an unavailable store");
                        return;
                    }
                    Object outcome = answer instanceof EtcdException error ? error.getMessage() : answer;
                    if (!(request.isReadOnly()
                            ? isRead((Request.Operation) request, outcome, revisionMin, acknowledgedBefore)
                            : wasExecuted(request, outcome, executedBefore))) {
                        node.host().fail("the model does not explain the response to " + request + ": " + outcome);
                    }
                    if (outcome instanceof ResponseOp response) {
                        long revision = Protos.headerOf(response.toBuilder()).getRevision();
                        acknowledged = Math.max(acknowledged, revision);
                        returned.merge(node.host().id(), revision, Math::max);
                    }
                })
                .whenComplete((nothing, failure) -> {
                    if (failure != null) {
                        node.host().fail("the response to " + request + " cannot be checked: " + failure);
                    }
                });
    }

    /** The highest revision that any node has returned. */
    long acknowledged() {
        return acknowledged;
    }

    /** The highest revision that a node has returned, also before its last restart. */
    long returnedBy(EtcdNode node) {
        return Math.max(
                node.store().header().getRevision(),
                returned.getOrDefault(node.host().id(), 0L));
    }

    private static boolean leavesOutcomeOpen(EtcdException error) {
        return switch (error.code()) {
            case UNAVAILABLE, UNKNOWN, RESOURCE_EXHAUSTED -> true;
            default -> false;
        };
    }

    private boolean isRead(Request.Operation read, Object outcome, long revisionMin, long acknowledgedBefore) {
        if (outcome instanceof ResponseOp response) {
            long revision = Protos.headerOf(response.toBuilder()).getRevision();
            return revision >= revisionMin
                    && revision <= checkedRevision
                    && model.read(read, revision).equals(outcome);
        }
        long asked = read instanceof Request.Range range ? range.revision() : 0;
        return outcome.equals(EtcdModel.FUTURE)
                ? asked > Math.max(revisionMin, acknowledgedBefore)
                : outcome.equals(EtcdModel.COMPACTED) && (asked == 0 ? revisionMin : asked) < model.compacted();
    }

    /** Clients may make equal requests at the same time, so each takes the first execution that fits. */
    private boolean wasExecuted(Request request, Object outcome, long executedBefore) {
        List<Execution> unanswered = executions.getOrDefault(request, List.of());
        return unanswered.stream()
                .filter(each ->
                        each.sequence() >= executedBefore && each.outcome().equals(outcome))
                .findFirst()
                .map(unanswered::remove)
                .orElse(false);
    }

    /** Once clients stop, leases end, a last compaction frees all history, and watches catch up. */
    @Override
    public Optional<String> pendingGoal() {
        if (nodes.values().stream().anyMatch(node -> node.host().isAnyNodeLost())) {
            return Optional.empty();
        }
        if (!model.leases().isEmpty() || summary.leases() > 0) {
            return Optional.of("leases have not expired");
        }
        if (summary.swept() < model.revision() && model.revision() > 1) {
            return Optional.of("the history is not swept");
        }
        long bytes = storedBytes();
        if (summary.keys() != model.keys().size() || summary.bytes() != bytes) {
            return Optional.of("the store has "
                    + summary
                    + " instead of "
                    + model.keys().size()
                    + " keys and "
                    + bytes
                    + " bytes");
        }
        return watchClients.stream()
                .flatMap(client -> client.pendingGoal().stream())
                .findFirst();
    }

    /** The keys, and what the events of the compacted revision have deleted or replaced. */
    private long storedBytes() {
        List<Event> last = model.events(model.revision(), model.revision());
        return Stream.of(
                        model.keys().values().stream(),
                        last.stream().map(Event::getPrevKv),
                        last.stream()
                                .filter(event -> event.getType() == Event.EventType.DELETE)
                                .map(Event::getKv))
                .flatMap(Function.identity())
                .mapToLong(kv -> kv.getKey().size() + (long) kv.getValue().size())
                .sum();
    }
}
