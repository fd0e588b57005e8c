package io.quorate.kv.state;

import io.quorate.kv.KvCommand;
import io.quorate.kv.KvView;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramId;
import io.quorate.kv.ProgramMissingException;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.Programs;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The versions of programs that this node has, and the ones that the group has called. Only the applying thread records
 * calls; any thread may read.
 */
final class ProgramVersions {

    private final Programs available;

    private volatile Map<String, ProgramUse> used = Map.of();
    private volatile @Nullable ProgramId awaited;

    ProgramVersions(Programs available) {
        this.available = available;
    }

    void load(KvView view) {
        Map<String, ProgramUse> stored = new HashMap<>();
        if (StateRecords.exist(view)) {
            StateRecords.forEach(
                    view,
                    Layout.PROGRAMS,
                    (name, use) -> stored.put(name.toUtf8(), ProgramUse.decode(name.toUtf8(), use)));
        }
        used = Map.copyOf(stored);
    }

    Programs available() {
        return available;
    }

    Map<String, ProgramUse> used() {
        return used;
    }

    Optional<ProgramId> awaited() {
        return Optional.ofNullable(awaited);
    }

    /** The version of a program that the group has called last, if this node has that version. */
    Optional<KvProgram> lastCalled(String name) {
        return Optional.ofNullable(used.get(name)).map(use -> available.all().get(use.program()));
    }

    /**
     * Checks that this node has the program that a committed command calls. Skipping the command would make this
     * replica diverge.
     */
    void requireAvailable(PositionedCommand command) {
        if (!(command.command().action() instanceof KvCommand.Run run)
                || run.program().equals(VersionedStore.UPGRADE)
                || RestoredState.resumeMillis(run).isPresent()) {
            return;
        }
        ProgramId program = LimitedCall.callIn(run).map(KvCommand.Run::program).orElse(null);
        if (program != null && !available.all().containsKey(program)) {
            awaited = program;
            throw new ProgramMissingException("this node lacks "
                    + program
                    + ", which the command at position "
                    + command.position()
                    + " calls; install the program or upgrade this node");
        }
    }

    void record(ProgramUse use, Changes changes) {
        if (use.equals(used.get(use.program().name()))) {
            return;
        }
        Map<String, ProgramUse> all = new HashMap<>(used);
        all.put(use.program().name(), use);
        used = Map.copyOf(all);
        changes.put(Layout.program(use.program().name()), use.encode());
    }
}
