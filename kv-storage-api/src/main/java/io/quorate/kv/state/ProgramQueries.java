package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.ProgramId;
import io.quorate.kv.ProgramMissingException;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.DeadlineQueries;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Runs programs as read-only queries, and chooses their versions. Any thread may call it. */
final class ProgramQueries {

    private final Queries queries;
    private final ProgramVersions versions;
    private final RunFactory runs;
    private final ProgramEvents events;
    private volatile CallLimits callLimits = CallLimits.DEFAULT;

    private volatile Function<String, Optional<ProgramId>> nextVersions = name -> Optional.empty();

    ProgramQueries(Queries queries, ProgramVersions versions, RunFactory runs, ProgramEvents events) {
        this.events = events;
        this.queries = queries;
        this.versions = versions;
        this.runs = runs;
    }

    void setNextVersions(Function<String, Optional<ProgramId>> byName) {
        nextVersions = byName;
    }

    void setLimits(CallLimits limits) {
        callLimits = limits;
    }

    Bytes query(ProgramCall call, KvLimits limits, long nodeMillis) {
        if (DeadlineQueries.includes(call)) {
            return queries.read(state -> DeadlineReader.answer(state, nodeMillis, call));
        }
        KvOutcome outcome =
                queries.read(state -> outcome(runs.ofQuery(reader(call.program()), state, nodeMillis, limits), call));
        if (outcome instanceof KvOutcome.Rejected rejected) {
            throw new KvException(rejected.error());
        }
        return ((KvOutcome.Replied) outcome).reply();
    }

    <T> T read(String program, StateView state, KvLimits limits, Function<ProgramContext, T> reader) {
        ProgramRun run = runs.ofQuery(reader(program), state, 0, limits);
        T result = reader.apply(run);
        run.draft().rethrowStoreFailure();
        return result;
    }

    private KvOutcome outcome(ProgramRun run, ProgramCall call) {
        KvOutcome outcome = run.outcome(callLimits.passTo(run.program(), call.arguments()));
        if (outcome instanceof KvOutcome.Replied) {
            events.deliverAttachments(run);
        }
        return outcome;
    }

    private KvProgram reader(String name) {
        Programs available = versions.available();
        ProgramUse last = versions.used().get(name);
        if (last != null && available.isNewest(last.program())) {
            return Objects.requireNonNull(available.all().get(last.program()));
        }
        int lastVersion = last == null ? 0 : last.program().version();
        List<ProgramId> readers = available.named(name).stream()
                .filter(id -> id.version() >= lastVersion)
                .toList();
        Optional<ProgramId> next =
                readers.size() > 1 ? nextVersions.apply(name).filter(readers::contains) : Optional.empty();
        return next.or(() -> readers.stream()
                        .filter(id -> id.version() == lastVersion)
                        .findFirst())
                .or(() -> readers.stream().findFirst())
                .map(available.all()::get)
                .orElseThrow(() -> new ProgramMissingException(
                        "this node lacks " + (last == null ? "program '" + name + "'" : last.program())));
    }
}
