package io.quorate.simulation.resp;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvError;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperationCodec;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.ProgramId;
import io.quorate.kv.SessionCall;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.VersionedStore;
import io.quorate.simulation.server.DecidedCall;
import io.quorate.simulation.server.HostScheduler;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Redis clients at every node of a world. The replies and events of every decided command must be those of the
 * {@link Model}, at every node, and the log must explain all that the clients get.
 */
final class RespWorld implements SimServer {
    private static final Programs PROGRAMS = Programs.of(new RespProgram());
    private static final ProgramId PROGRAM = PROGRAMS.named(RespProgram.NAME).get(0);

    /** Longer than any key lives, and than any sweep waits. */
    private static final long PAUSE_MILLIS = 3_000;

    private static final int WAKE_UPS_MAX = 100;

    final Model model = new Model(channel -> this.enrolled.subscribers("c", channel));
    final EnrolledClients enrolled = new EnrolledClients(this, model);
    final Pops pops = new Pops(this);
    final DecidedUnits units = new DecidedUnits(model, pops, enrolled);
    final Requests requests;

    /** The channel and the payload of each message in the log. */
    final List<List<String>> published = new ArrayList<>();

    private final boolean wantsKeyEvents;
    private final Set<String> seen;
    private final Map<NodeId, RespNode> nodes = new TreeMap<>();
    private final ListeningReplica reference = new ListeningReplica(PROGRAMS, this::heard);
    private final Map<Long, List<Event>> eventsByPosition = new HashMap<>();

    /** The events of the commands that some node has applied, and that the model has not. */
    private final Deque<List<Event>> uncheckedEvents = new ArrayDeque<>();

    /** The first outcome of each call in a session, by the session and the sequence number. */
    private final Map<List<Long>, KvOutcome> outcomes = new HashMap<>();

    private List<NodeId> members = List.of();
    private boolean isOpen;
    private long lastNumber;

    /**
     * Creates a world.
     *
     * @param seen collects the rare things that have happened
     */
    RespWorld(long seed, Set<String> seen) {
        this.requests = new Requests(model, seed);
        this.wantsKeyEvents = seed % 4 != 0;
        this.seen = seen;
    }

    /** Whether clients may begin. */
    boolean isOpen() {
        return isOpen;
    }

    long newNumber() {
        return ++lastNumber;
    }

    void note(String what) {
        seen.add(what);
    }

    @Override
    public StateMachine newMachine() {
        return reference;
    }

    @Override
    public Instance boot(SimHost host) {
        members = host.nodes().stream().map(Member::id).toList();
        RespNode node = new RespNode(this, host, new ListeningReplica(PROGRAMS, this::heard));
        nodes.put(host.id(), node);
        return node;
    }

    private void heard(long position, List<Event> events) {
        List<Event> first = eventsByPosition.putIfAbsent(position, events);
        if (first == null) {
            uncheckedEvents.add(events);
        } else if (!first.equals(events)) {
            throw new Mismatch("two nodes have different events at position " + position);
        }
    }

    @Override
    public Bytes command(SimRandom random, long nowMillis) {
        return encode(new KvCommand.Tick(), nowMillis);
    }

    /**
     * The command that opens the world: a call of the newest version of the program. The model knows no other, and
     * servers would begin to use it only once all are up.
     */
    Bytes opening(long nowMillis) {
        return encode(callOf(wantsKeyEvents ? DecidedUnits.KEY_EVENTS : SentUnit.step(0, "exists none")), nowMillis);
    }

    private static Bytes encode(KvCommand.Action action, long nowMillis) {
        return KvCommandCodec.encode(new KvCommand(action, Optional.empty(), HostScheduler.START_MILLIS + nowMillis));
    }

    @Override
    public Optional<String> decided(Bytes command, Bytes result) {
        try {
            check(KvCommandCodec.decode(command), KvOperationCodec.decodeOutcome(result));
            return Optional.empty();
        } catch (Mismatch e) {
            return Optional.of(e.getMessage());
        }
    }

    private void check(KvCommand command, KvOutcome outcome) {
        model.passTo(command.timeMillis());
        requireAccepted(outcome);
        followTimeOffset(command.action());
        List<DecidedCall> calls = DecidedCall.in(command, outcome);
        if (calls.size() > 1) {
            note("a merged entry");
        }
        calls.forEach(this::check);
        List<Event> events = uncheckedEvents.removeFirst();
        model.events.check(events);
        for (Event event : events) {
            if (event instanceof Event.Message message) {
                published.add(List.of(Text.of(message.channel()), Text.of(message.payload())));
            }
        }
    }

    /** The wall clocks are right, but a fast monotonic clock drives the group's time ahead. */
    private void followTimeOffset(KvCommand.Action action) {
        if (action instanceof KvCommand.Run run
                && run.program().equals(VersionedStore.UPGRADE)
                && !run.arguments().isEmpty()) {
            model.setTimeOffset(run.arguments().get(0).getLong(0));
            note("a correction of the time");
        }
    }

    private void requireAccepted(KvOutcome outcome) {
        if (outcome instanceof KvOutcome.Rejected rejected) {
            if (!(rejected.error() instanceof KvError.BadSequence)) {
                throw new Mismatch("a command is rejected: " + rejected.error().message());
            }
            note("a retry");
        }
    }

    private void check(DecidedCall call) {
        requireAccepted(call.outcome());
        if (call.outcome() instanceof KvOutcome.Replied replied
                && !isRetry(call.session(), replied)
                && call.program().equals(PROGRAM)
                && call.requests().isPresent()) {
            units.check(call.requests().get(), replied.reply(), call.session().isPresent());
            isOpen = true;
        } else if (call.program().equals(PROGRAM) && call.requests().isEmpty()) {
            enrolled.sweep();
        }
    }

    private boolean isRetry(Optional<SessionCall> session, KvOutcome outcome) {
        Optional<KvOutcome> first =
                session.map(call -> outcomes.putIfAbsent(List.of(call.session(), call.sequence()), outcome));
        if (first.isPresent() && !first.get().equals(outcome)) {
            throw new Mismatch("a repeated call gets " + outcome + " after " + first.get());
        }
        first.ifPresent(same -> note("a retry"));
        return first.isPresent();
    }

    @Override
    public Optional<String> pendingGoal() {
        return nodes.values().stream()
                .flatMap(node -> node.pendingGoal().stream())
                .findFirst()
                .or(pops::pendingGoal)
                .or(enrolled::pendingGoal)
                .or(() -> miscount(false, enrolled.subscribers("c", "channel")))
                .or(() -> miscount(true, enrolled.subscribers("p", SubscribingClient.KEY_EVENTS + "*")));
    }

    private Optional<String> miscount(boolean ofPattern, long counted) {
        long real = nodes.values().stream()
                .mapToLong(node -> node.subscribers(ofPattern))
                .sum();
        return counted == real
                ? Optional.empty()
                : Optional.of("the cluster counts " + real + " subscribers instead of " + counted);
    }

    /**
     * Goes on with the reference after the world has ended. It reads all keys, and requires that no page is left
     * without a key: once all deadlines have passed, and again once all keys, and a huge one more, are deleted.
     *
     * @return the number of levels of the deepest tree
     */
    int finish() {
        readAll();
        int levels = settleAndCount();
        call(0, Requests.hugeList());
        for (int database = 0; database < Model.DATABASES; database++) {
            for (String key : List.copyOf(model.keys(database).keySet())) {
                call(database, Command.of("del", key));
            }
        }
        settleAndCount();
        return levels;
    }

    private int settleAndCount() {
        for (int round = 0; round < 3; round++) {
            apply(new KvCommand.Tick(), PAUSE_MILLIS);
            sweep();
        }
        readAll();
        model.events.checkNoneIsMissing();
        Bytes census = reference.query(Programs.of(new PageCensus()), ProgramCall.of(RespProgram.NAME));
        if (census.size() > 1) {
            throw new Mismatch(census.slice(1, census.size()).toUtf8());
        }
        return census.get(0);
    }

    private void call(int database, Command command) {
        apply(callOf(SentUnit.step(database, command.words())), 0);
    }

    private KvCommand.Run callOf(Unit.Step step) {
        Unit unit = new Unit(false, List.of(), List.of(step));
        return LimitedCall.of(run(List.of(Bytes.wrap(unit.encode()))));
    }

    private void readAll() {
        for (int database = 0; database < Model.DATABASES; database++) {
            List<Command> reads = new ArrayList<>(List.of(Command.of("keys", "*")));
            model.keys(database).forEach((key, held) -> {
                reads.add(Command.of("pttl", key));
                reads.addAll(held.value().reads(key));
            });
            for (Command read : reads) {
                call(database, read);
            }
        }
    }

    /** Wakes the program for as long as it asks for that, as a leader does. */
    private void sweep() {
        for (int wakeUps = 0; wakeTime() <= model.nowMillis(); wakeUps++) {
            if (wakeUps == WAKE_UPS_MAX) {
                throw new Mismatch("the sweeps do not end");
            }
            apply(LimitedCall.wakeUp(run(List.of()), ProgramContext.CHANGED_BYTES_MAX), 0);
        }
    }

    private long wakeTime() {
        return reference.store().programs().wakeTimes().getOrDefault(RespProgram.NAME, Model.NEVER);
    }

    private KvCommand.Run run(List<Bytes> arguments) {
        return new KvCommand.Run(PROGRAM, arguments, KvLimits.DEFAULT, members);
    }

    private void apply(KvCommand.Action action, long afterMillis) {
        KvCommand command = new KvCommand(action, Optional.empty(), model.nowMillis() + afterMillis);
        Decision decision = new Decision(reference.lastApplied() + 1, 1, KvCommandCodec.encode(command));
        check(
                command,
                KvOperationCodec.decodeOutcome(
                        reference.apply(List.of(decision)).get(0)));
    }
}
