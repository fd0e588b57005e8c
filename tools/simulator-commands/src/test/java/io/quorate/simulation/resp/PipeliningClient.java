package io.quorate.simulation.resp;

import static io.quorate.simulation.resp.SentUnit.step;

import io.quorate.kv.resp.program.Unit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Sends bursts of commands and transactions, some of which watch a key or exceed a limit. Each burst has a write after
 * its drawn commands, so most reads go through the log with it, where the model checks them. A read of the register
 * after that write does not.
 */
final class PipeliningClient extends RespClient {
    /** So that a burst fits into a command of the simulator's engines. Two together may not. */
    private static final int BURST_BYTES_MAX = 3_300;

    private static final int UNIT_OVERHEAD_BYTES = 32;

    /** For each reply that has yet to come, what checks it. */
    private final Deque<Consumer<Object>> awaited = new ArrayDeque<>();

    private final List<List<String>> unsent = new ArrayList<>();
    private Optional<SentUnit.Watched> watched = Optional.empty();
    private boolean awaitsWatch;
    private SentUnit last;

    /** The position in the log that the replies so far have shown. */
    private int seen;

    PipeliningClient(RespWorld world, RespNode node) {
        super(world, node);
    }

    @Override
    void act() {
        if (random.chance(awaited.isEmpty() ? 0.12 : 0.01) && !awaitsWatch) {
            sendBurst();
        } else if (!awaited.isEmpty() && random.chance(0.005)) {
            close();
        }
    }

    private void sendBurst() {
        if (random.chance(0.3)) {
            readRegister();
            flush();
            return;
        }
        int bytes = 0;
        for (int tries = 1 + random.below(24); tries > 0; tries--) {
            SentUnit unit = new SentUnit(drawSteps(), watched);
            if (bytes + unit.bytes() <= BURST_BYTES_MAX && add(unit, this::checkWithLog)) {
                bytes += unit.bytes() + UNIT_OVERHEAD_BYTES;
            }
        }
        if (random.chance(0.3)) {
            add(new SentUnit(List.of(world.pops.push(random)), watched), this::checkWithLog);
        }
        add(
                new SentUnit(List.of(step(0, "set " + DecidedUnits.REGISTER + " " + world.newNumber())), watched),
                this::checkWithLog);
        if (random.chance(0.25)) {
            watch(world.requests.anyKey(random));
        }
        flush();
    }

    private List<Unit.Step> drawSteps() {
        List<Unit.Step> steps = new ArrayList<>();
        do {
            int database = random.chance(0.85) ? 0 : 1;
            steps.add(step(database, world.requests.next(random, database)));
        } while (random.chance(0.3));
        if (random.chance(0.003)) {
            steps.addAll(DecidedUnits.EXCESS);
        }
        return steps;
    }

    /** Adds a unit to the burst, unless an equal one is unsettled. */
    private boolean add(SentUnit unit, BiConsumer<SentUnit, Object> check) {
        if (!world.units.tryAdd(unit)) {
            return false;
        }
        if (last != null) {
            last.next = unit;
        }
        last = unit;
        watched = Optional.empty();
        List<List<String>> commands = unit.commands();
        for (int i = 0; i < commands.size() - 1; i++) {
            String expected = i == 0 ? "OK" : "QUEUED";
            awaited.add(reply -> require(expected.equals(reply), unit, reply));
        }
        awaited.add(reply -> check.accept(unit, reply));
        unsent.addAll(commands);
        return true;
    }

    private void watch(String key) {
        awaitsWatch = true;
        unsent.add(List.of("watch", key));
        awaited.add(reply -> {
            awaitsWatch = false;
            watched = Optional.of(new SentUnit.Watched(key, world.model.changesOf(0, key)));
        });
    }

    private void readRegister() {
        Unit.Step read = step(0, "mget " + DecidedUnits.REGISTER + " " + world.newNumber());
        add(new SentUnit(List.of(read), watched), this::checkRegister);
    }

    private void flush() {
        List<List<String>> commands = List.copyOf(unsent);
        unsent.clear();
        send(commands);
    }

    @Override
    void onReply(Object reply) {
        if (awaited.isEmpty()) {
            throw new Mismatch("a client gets a reply to nothing: " + reply);
        }
        awaited.removeFirst().accept(reply);
    }

    private void checkWithLog(SentUnit unit, Object reply) {
        if (unit.result != null) {
            require(unit.isAnsweredBy(reply) && unit.position > seen, unit, reply);
            seen = unit.position;
        } else if (!unit.isRead()) {
            require(reply instanceof Replies.Failure || (reply == null && unit.watched.isPresent()), unit, reply);
            unit.isRefused = true;
            world.note("a refused write");
            return;
        }
        world.units.settle(unit);
    }

    /** The read sees all that had run when it was sent, and all that this client has seen. */
    private void checkRegister(SentUnit unit, Object reply) {
        if (unit.result == null && !unit.isTransaction() && reply instanceof List<?> values) {
            seen = world.units.positionWith(values.get(0), Math.max(seen, unit.position));
            require(seen >= 0, unit, reply);
            world.note("a read outside the log");
        }
        checkWithLog(unit, reply);
    }

    private static void require(boolean isExplained, SentUnit unit, Object reply) {
        if (!isExplained) {
            throw new Mismatch("the log does not explain the reply to " + unit + ": " + reply);
        }
    }

    @Override
    Optional<String> pendingGoal() {
        return awaited.isEmpty() ? Optional.empty() : Optional.of("a client gets its replies");
    }
}
