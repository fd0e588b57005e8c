package io.quorate.simulation.resp;

import static io.quorate.simulation.resp.SentUnit.step;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.program.Units;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the units in the log: their replies are those of the model, and each is one that a client has sent. It runs at
 * most once, in the order of its connection, and never if it was refused.
 *
 * <p>A unit is known by its commands, so clients send none that equals an unsettled one.
 */
final class DecidedUnits {
    static final Unit.Step KEY_EVENTS = step(0, "config set notify-keyspace-events Eg$lshztx");

    /** The end of a transaction that needs too much memory, so that none of it may happen. */
    static final List<Unit.Step> EXCESS = List.of(step(0, "set undone x"), step(0, "eval string.rep('x',15e8) 0"));

    /** A key that clients read outside the log. */
    static final String REGISTER = "register";

    private final Model model;
    private final Pops pops;
    private final EnrolledClients enrolled;
    private final Map<List<Unit.Step>, SentUnit> unsettled = new HashMap<>();

    /** The value of the {@link #REGISTER} at first, and after each unit. */
    private final List<Object> registers = new ArrayList<>();

    private long checkedCommands;

    DecidedUnits(Model model, Pops pops, EnrolledClients enrolled) {
        this.enrolled = enrolled;
        this.model = model;
        this.pops = pops;
        recordRegister();
    }

    long checkedCommands() {
        return checkedCommands;
    }

    /** Registers a unit that is about to be sent, unless an equal one is unsettled. */
    boolean tryAdd(SentUnit unit) {
        unit.position = position();
        return unsettled.putIfAbsent(unit.steps, unit) == null;
    }

    /** Forgets a unit that must not run any more, so that an equal one may be sent. */
    void settle(SentUnit unit) {
        unsettled.remove(unit.steps);
    }

    private int position() {
        return registers.size() - 1;
    }

    private void recordRegister() {
        registers.add(model.run(0, Command.of("get", REGISTER)));
    }

    /** The first position from a given one on at which the register had a value; else -1. */
    int positionWith(Object register, int from) {
        int found = registers.subList(from, registers.size()).indexOf(register);
        return found < 0 ? found : from + found;
    }

    /**
     * Runs a call in the model. The program may leave the last units for another call.
     *
     * @param isOfFrontEnd false for the world's own calls
     */
    void check(Bytes argument, Bytes reply, boolean isOfFrontEnd) {
        List<Unit> units = Units.decode(argument);
        List<UnitResult> results = UnitResult.decode(reply);
        for (int i = 0; i < results.size(); i++) {
            Unit unit = units.get(i);
            UnitResult result = results.get(i);
            if (result.kind() == UnitResult.Kind.SEND_ALONE
                    || unit.steps().get(0).request().word(0).equals("watch")) {
                continue;
            }
            if (unit.steps().get(0).request().word(0).equals("client")) {
                enrolled.run(
                        SentUnit.words(unit.steps().get(0)),
                        Replies.parse(result.replies().get(0)));
            } else {
                check(unit, result, isOfFrontEnd);
            }
            enrolled.serve();
            recordRegister();
        }
    }

    private void check(Unit unit, UnitResult result, boolean isOfFrontEnd) {
        if (isOfFrontEnd && !pops.explain(unit, result)) {
            checkSender(unit, result);
        }
        for (int step = 0; result.ran() && step < unit.steps().size(); step++) {
            check(unit.steps().get(step), result.replies().get(step));
        }
    }

    private void checkSender(Unit unit, UnitResult result) {
        SentUnit sent = unsettled.get(unit.steps());
        if (sent == null || sent.result != null) {
            throw new Mismatch(
                    "a unit runs more often than it was sent: " + new SentUnit(unit.steps(), Optional.empty()));
        }
        if (sent.isRefused) {
            throw new Mismatch("a unit runs although it was refused: " + sent);
        }
        for (SentUnit later = sent.next; later != null; later = later.next) {
            if (later.result != null) {
                throw new Mismatch(later + " has overtaken " + sent);
            }
        }
        if (!isAllowed(sent, result.kind())) {
            throw new Mismatch("a unit has the result " + result.kind() + ": " + sent);
        }
        sent.result = result;
        sent.position = position() + 1;
    }

    /** A transaction must fail if its watched key has changed, and may fail if it has not. */
    private boolean isAllowed(SentUnit unit, UnitResult.Kind kind) {
        return switch (kind) {
            case WATCH_FAILED -> unit.watched.isPresent();
            case RAN ->
                !unit.steps.containsAll(EXCESS)
                        && unit.watched.stream().allMatch(key -> key.changes() == model.changesOf(0, key.key()));
            default -> unit.steps.containsAll(EXCESS);
        };
    }

    private void check(Unit.Step step, Bytes reply) {
        if (step.equals(KEY_EVENTS)) {
            model.events.enableKeyEvents();
            return;
        }
        List<String> words = SentUnit.words(step);
        Object actual = Replies.parse(reply);
        Object expected = model.run(step.database(), new Command(words, actual));
        if (!Replies.match(expected, actual)) {
            throw new Mismatch(words + " answers " + actual + ", not " + expected);
        }
        if (words.get(0).equals("del") && step.database() == 0) {
            words.stream().skip(1).forEach(enrolled::onDeleted);
        }
        checkedCommands++;
    }
}
