package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvError;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.KvProgram;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Applies a {@link MergedCall}. Runs on the applying thread.
 *
 * <p>Invariant: the requests of a part run at most once. Its session records only that they have, and a small reply
 * stays in {@link RecentReplies}.
 */
final class MergedRunner {
    private static final KvOutcome MALFORMED =
            new KvOutcome.Rejected(new KvError.Invalid("the merged call is malformed"));

    private final Sessions sessions;
    private final ProgramState programs;

    MergedRunner(Sessions sessions, ProgramState programs) {
        this.sessions = sessions;
        this.programs = programs;
    }

    KvOutcome run(long version, KvCommand.Run command, long growthBytesMax, Changes changes) {
        MergedCall merged = MergedCall.decode(command).orElse(null);
        KvProgram named = LimitedCall.callIn(command)
                .map(run -> programs.available().all().get(run.program()))
                .orElse(null);
        if (merged == null || !(named instanceof BatchProgram program)) {
            return MALFORMED;
        }
        programs.record(new ProgramUse(MergedCall.ID, command.members()), changes);
        List<Optional<KvOutcome>> outcomes = new ArrayList<>();
        List<MergedCall.Part> due = new ArrayList<>();
        List<Integer> places = new ArrayList<>();
        Set<Long> seen = new HashSet<>();
        for (MergedCall.Part part : merged.parts()) {
            boolean isFirstOfSession = seen.add(part.session());
            Optional<KvOutcome> known = isFirstOfSession ? sessions.begin(part.call(), changes) : Optional.empty();
            if (isFirstOfSession && known.isEmpty()) {
                due.add(part);
                places.add(outcomes.size());
            }
            outcomes.add(known);
        }
        if (!due.isEmpty()) {
            KvOutcome outcome =
                    programs.run(version, merged.callOf(due), growthBytesMax, sessions.nowMillis(), changes);
            if (BoundedCall.isExceeded(outcome)) {
                return outcome;
            }
            List<KvOutcome> shares = shares(program, outcome, due);
            for (int i = 0; i < shares.size(); i++) {
                sessions.finishMerged(due.get(i).call(), shares.get(i), changes);
                outcomes.set(places.get(i), Optional.of(shares.get(i)));
            }
        }
        return new KvOutcome.Replied(version, MergedCall.encodeOutcomes(outcomes));
    }

    /**
     * The outcomes of the first parts, as far as they have run. A rejection has changed nothing, and may be due to any
     * part, so it is the outcome only of a part that has run alone.
     */
    private static List<KvOutcome> shares(BatchProgram program, KvOutcome outcome, List<MergedCall.Part> parts) {
        if (parts.size() == 1) {
            return List.of(outcome);
        }
        List<KvOutcome> shares = new ArrayList<>(parts.size());
        if (outcome instanceof KvOutcome.Replied all) {
            List<Integer> counts = new ArrayList<>(parts.size());
            parts.forEach(part -> counts.add(part.count()));
            for (Bytes reply : program.split(all.reply(), counts)) {
                shares.add(new KvOutcome.Replied(all.version(), reply));
            }
        }
        return shares;
    }
}
