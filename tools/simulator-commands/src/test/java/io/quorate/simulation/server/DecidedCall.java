package io.quorate.simulation.server;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.ProgramId;
import io.quorate.kv.SessionCall;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.MergedCall;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * A call of a program in a decided command, which may have merged it with others.
 *
 * @param requests its last argument; empty for a wake-up
 */
public record DecidedCall(
        ProgramId program, Optional<SessionCall> session, Optional<Bytes> requests, KvOutcome outcome) {

    /** The calls of a command that have an outcome, in their order. */
    public static List<DecidedCall> in(KvCommand command, KvOutcome outcome) {
        if (!(command.action() instanceof KvCommand.Run run)) {
            return List.of();
        }
        KvCommand.Run call = LimitedCall.callIn(run).orElseThrow();
        if (!run.program().equals(MergedCall.ID) || !(outcome instanceof KvOutcome.Replied result)) {
            return List.of(new DecidedCall(
                    call.program(),
                    command.session(),
                    call.arguments().stream().reduce((first, next) -> next),
                    outcome));
        }
        Iterator<Optional<KvOutcome>> outcomes =
                MergedCall.decodeOutcomes(result.reply()).iterator();
        List<DecidedCall> calls = new ArrayList<>();
        for (MergedCall.Part part : MergedCall.decode(run).orElseThrow().parts()) {
            outcomes.next()
                    .ifPresent(own -> calls.add(new DecidedCall(
                            call.program(), Optional.of(part.call()), Optional.of(part.requests()), own)));
        }
        return calls;
    }
}
