package io.quorate.server.meter;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.Mutation;
import io.quorate.kv.protocol.meter.Culprit;
import io.quorate.kv.protocol.meter.KeyName;
import io.quorate.kv.protocol.meter.RequestMeter;
import io.quorate.kv.state.BoundedCall;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.MergedCall;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the request in a command that took long to apply, and adds it to the slow log of its protocol. A native request
 * gets the command and key that {@link NativeRequest} gives it.
 */
final class SlowCommands {

    private static final Logger LOG = LoggerFactory.getLogger(SlowCommands.class);

    private final Map<String, RequestMeter> meters;

    SlowCommands(Map<String, RequestMeter> meters) {
        this.meters = meters;
    }

    void report(long position, KvCommand.Action action, KvOutcome outcome, long nanos) {
        RequestMeter meter = callIn(action)
                .map(call -> meters.get(call.program().name()))
                .orElseGet(() -> meters.get(Meters.NATIVE));
        if (meter.slowLog().isSlow(nanos)) {
            meter.slowLog()
                    .addCulprit(askFrontEnd(meter, action, outcome).orElseGet(() -> describe(action)), position, nanos);
        }
    }

    private static Optional<Culprit> askFrontEnd(RequestMeter meter, KvCommand.Action action, KvOutcome outcome) {
        try {
            return meter.culpritFinder().flatMap(finder -> find(finder, action, outcome));
        } catch (RuntimeException e) {
            // A malformed call must not stop the applying thread.
            LOG.debug("cannot tell which request of a call was slow", e);
            return Optional.empty();
        }
    }

    private static Optional<KvCommand.Run> callIn(KvCommand.Action action) {
        return action instanceof KvCommand.Run run ? LimitedCall.callIn(run) : Optional.empty();
    }

    private static Optional<Culprit> find(Culprit.Finder finder, KvCommand.Action action, KvOutcome outcome) {
        if (action instanceof KvCommand.Run run && run.program().equals(BoundedCall.ID)) {
            return BoundedCall.decode(run).flatMap(bounded -> find(finder, bounded.call(), outcome));
        }
        if (action instanceof KvCommand.Run run && run.program().equals(MergedCall.ID)) {
            return MergedCall.decode(run).flatMap(merged -> findInLastPart(finder, merged, outcome));
        }
        List<Bytes> arguments = callIn(action).map(KvCommand.Run::arguments).orElse(List.of());
        return arguments.isEmpty()
                ? Optional.empty()
                : finder.find(arguments.get(arguments.size() - 1), replyOf(outcome));
    }

    /** A program stops after much work, so that was done for the last part that has run. */
    private static Optional<Culprit> findInLastPart(Culprit.Finder finder, MergedCall merged, KvOutcome outcome) {
        List<Optional<KvOutcome>> outcomes = MergedCall.decodeOutcomes(replyOf(outcome));
        for (int part = outcomes.size() - 1; part >= 0; part--) {
            if (outcomes.get(part).isPresent()) {
                return finder.find(
                        merged.parts().get(part).requests(),
                        replyOf(outcomes.get(part).get()));
            }
        }
        return Optional.empty();
    }

    private static Bytes replyOf(KvOutcome outcome) {
        return outcome instanceof KvOutcome.Replied replied ? replied.reply() : Bytes.EMPTY;
    }

    private static Culprit describe(KvCommand.Action action) {
        if (action instanceof KvCommand.Write write) {
            return describe(write.operation());
        }
        if (action instanceof KvCommand.Commit commit) {
            List<Mutation> mutations = commit.transaction().mutations();
            return mutations.isEmpty()
                    ? new Culprit("Commit", KeyName.NONE, 0)
                    : culprit(
                            "Commit",
                            mutations.get(0).columnFamily(),
                            mutations.get(0).key());
        }
        return callIn(action)
                .map(call -> culprit(
                        "ProgramCall",
                        NativeRequest.PROGRAM,
                        Bytes.utf8(call.program().name())))
                .orElseGet(() -> new Culprit(
                        action instanceof KvCommand.Tick
                                ? "Expiry"
                                : action.getClass().getSimpleName(),
                        KeyName.NONE,
                        0));
    }

    private static Culprit describe(KvOperation operation) {
        Bytes key = Bytes.EMPTY;
        if (operation instanceof KvOperation.Put put) {
            key = put.key();
        } else if (operation instanceof KvOperation.Delete delete) {
            key = delete.key();
        }
        return culprit(operation.getClass().getSimpleName(), operation.columnFamily(), key);
    }

    private static Culprit culprit(String command, String scope, Bytes key) {
        return new Culprit(command, NativeRequest.keyName(scope, key), 0);
    }
}
