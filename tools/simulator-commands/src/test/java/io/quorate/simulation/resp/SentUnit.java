package io.quorate.simulation.resp;

import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.program.blocking.BlockingRequest;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A command or a transaction that a client has sent, and what has become of it. */
final class SentUnit {
    private static final Set<String> READS = RespProgram.commands().stream()
            .filter(command -> command.access() != Access.WRITE)
            .map(DataCommand::name)
            .collect(Collectors.toSet());

    /** A key of database 0, and how often it had changed when the reply to its WATCH came. */
    record Watched(String key, int changes) {}

    final List<Unit.Step> steps;
    final Optional<Watched> watched;

    /** The unit that followed over the same connection; null if none has. */
    SentUnit next;

    /** The result in the log; null if it has none, as a read need not. */
    UnitResult result;

    /** How many units had run once this one had; until then, how many had when it was sent. */
    int position;

    boolean isRefused;

    SentUnit(List<Unit.Step> steps, Optional<Watched> watched) {
        this.steps = steps;
        this.watched = watched;
    }

    static Unit.Step step(int database, String line) {
        return step(database, List.of(line.split(" ", -1)));
    }

    static Unit.Step step(int database, List<String> words) {
        return new Unit.Step(
                database, new Request(words.stream().map(Text::bytes).toList()));
    }

    static List<String> words(Unit.Step step) {
        return step.request().parts().stream().map(Text::of).toList();
    }

    int bytes() {
        return steps.stream().mapToInt(Unit.Step::bytes).sum();
    }

    boolean isRead() {
        return steps.stream().allMatch(step -> READS.contains(step.request().word(0)));
    }

    /** A blocking command is sent in a transaction too, where it does not wait. */
    boolean isTransaction() {
        Unit.Step first = steps.get(0);
        return steps.size() > 1
                || watched.isPresent()
                || first.database() != 0
                || BlockingRequest.COMMANDS.contains(first.request().word(0));
    }

    /** What the client sends. The connection has database 0 before and after. */
    List<List<String>> commands() {
        if (!isTransaction()) {
            return List.of(words(steps.get(0)));
        }
        List<List<String>> commands = new ArrayList<>(List.of(List.of("multi")));
        for (Unit.Step step : steps) {
            commands.addAll(
                    step.database() == 0
                            ? List.of(words(step))
                            : List.of(List.of("select", "" + step.database()), words(step), List.of("select", "0")));
        }
        commands.add(List.of("exec"));
        return commands;
    }

    /** Whether a reply is the one for the result in the log. */
    boolean isAnsweredBy(Object reply) {
        if (!result.ran()) {
            return result.kind() == UnitResult.Kind.WATCH_FAILED ? reply == null : reply instanceof Replies.Failure;
        }
        if (!isTransaction()) {
            return isAnswerOfStep(0, reply);
        }
        if (!(reply instanceof List<?> all) || all.size() != commands().size() - 2) {
            return false;
        }
        int at = 0;
        for (int i = 0; i < steps.size(); i++) {
            int selects = steps.get(i).database() == 0 ? 0 : 1;
            if (!isAnswerOfStep(i, all.get(at + selects))) {
                return false;
            }
            at += 1 + 2 * selects;
        }
        return true;
    }

    /** A front end that cannot store its numbers of subscribers corrects the reply to PUBLISH. */
    private boolean isAnswerOfStep(int index, Object reply) {
        return steps.get(index).request().word(0).equals("publish")
                ? reply instanceof Long
                : Objects.equals(Replies.parse(result.replies().get(index)), reply);
    }

    @Override
    public String toString() {
        return steps.stream().map(SentUnit::words).toList().toString();
    }
}
