package io.quorate.testkit.kv;

import io.quorate.api.Bytes;
import io.quorate.api.StateMachine;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvError;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOperationCodec;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.SessionCall;
import io.quorate.kv.program.Programs;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.VersionedStore;
import io.quorate.testkit.sim.SimApplication;
import io.quorate.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A simulation workload that calls key-value programs (stored procedures) on the real key-value state machine. The
 * calls are mixed with time ticks, wake-ups, plain writes, keys that expire, and retries of earlier calls, all with
 * skewed clocks. A retry must get the outcome of the first call.
 *
 * <pre>{@code
 * simulation.running(() -> new ProgramWorkload(Programs.of(program), calls)).check(1, 100);
 * }</pre>
 */
public final class ProgramWorkload implements SimApplication {

    private static final KeptWindow WINDOW = new KeptWindow(20, 1 << 16);
    private static final int SKEW_MILLIS = 100;
    private static final int KEYS = 6;

    /** How many of the last calls may be retried. */
    private static final int OPEN_CALLS = 8;

    private final Programs programs;
    private final Function<SimRandom, ProgramCall> calls;
    private final List<KvCommand.Run> sent = new ArrayList<>();
    private final Map<Long, KvOutcome> firstOutcomes = new HashMap<>();
    private long session;

    /**
     * Creates the workload for one simulation run.
     *
     * @param calls generates the next call; it must use no randomness other than its argument
     */
    public ProgramWorkload(Programs programs, Function<SimRandom, ProgramCall> calls) {
        this.programs = programs;
        this.calls = calls;
    }

    @Override
    public StateMachine newMachine() {
        return machineOn(ProgramDriver.emptyStore());
    }

    /** The same state machine on another store. */
    public StateMachine machineOn(KvStore store) {
        return new KvStateMachine(new VersionedStore(store, WINDOW, programs));
    }

    @Override
    public Bytes command(SimRandom random, long nowMillis) {
        long time = ProgramDriver.START_MILLIS + nowMillis + random.below(SKEW_MILLIS);
        boolean isCall = session != 0 && random.chance(0.6);
        return KvCommandCodec.encode(
                isCall ? call(random, time) : new KvCommand(other(random), Optional.empty(), time));
    }

    private KvCommand call(SimRandom random, long time) {
        boolean repeats = !sent.isEmpty() && random.chance(0.2);
        if (!repeats) {
            sent.add(run(calls.apply(random)));
        }
        int acknowledged = Math.max(0, sent.size() - OPEN_CALLS);
        int sequence = repeats ? (int) random.between(acknowledged + 1L, sent.size()) : sent.size();
        return new KvCommand(
                sent.get(sequence - 1), Optional.of(new SessionCall(session, sequence, acknowledged)), time);
    }

    private KvCommand.Action other(SimRandom random) {
        if (session == 0) {
            return new KvCommand.OpenSession(KvCommand.LEASE_MILLIS_MAX);
        }
        String family = KvStore.DEFAULT_COLUMN_FAMILY;
        Bytes key = Bytes.utf8("k" + random.below(KEYS));
        Bytes value = Bytes.utf8(Integer.toString(random.below(1_000)));
        return switch (random.below(5)) {
            case 0 -> new KvCommand.Write(new KvOperation.Put(family, key, value));
            case 1 -> run(TimeToLive.put(family, key, value, random.between(1, 500)));
            case 2 -> sent.isEmpty() ? new KvCommand.Tick() : wakeUp(sent.get(sent.size() - 1));
            default -> new KvCommand.Tick();
        };
    }

    private KvCommand.Run wakeUp(KvCommand.Run call) {
        return ProgramDriver.wakeUp(
                programs, LimitedCall.callIn(call).orElseThrow().program().name());
    }

    private KvCommand.Run run(ProgramCall call) {
        return ProgramDriver.command(programs, call);
    }

    @Override
    public Optional<String> decided(Bytes command, Bytes result) {
        KvCommand decided = KvCommandCodec.decode(command);
        KvOutcome outcome = KvOperationCodec.decodeOutcome(result);
        if (session == 0 && outcome instanceof KvOutcome.Done opened) {
            session = opened.version();
        }
        if (outcome instanceof KvOutcome.Rejected rejected && rejected.error() instanceof KvError.BadSequence) {
            // The rejection is valid: a later call of the session was applied first, and
            // acknowledged this call's sequence number.
            return Optional.empty();
        }
        return decided.session()
                .map(mark -> firstOutcomes.putIfAbsent(mark.sequence(), outcome))
                .filter(first -> !first.equals(outcome))
                .map(first -> "a repeated call got " + outcome + " after " + first);
    }
}
