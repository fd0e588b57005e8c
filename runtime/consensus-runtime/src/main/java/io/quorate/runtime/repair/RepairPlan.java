package io.quorate.runtime.repair;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.storage.DamagedLogs;
import io.quorate.runtime.storage.DamagedStorage;
import io.quorate.runtime.support.Checksums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

/**
 * The records that a repaired log will contain, and the source of each of their commands: an intact local record, or a
 * peer. The plan starts from the records' outlines, which are the records without their commands (see
 * {@link LogFormat}).
 */
final class RepairPlan implements DamagedStorage.Replacement, Missing {

    private static final int RUNS_MAX = 1_024;

    /** The location of a fetched command in the scratch file. */
    private record Fetched(long offset, int size, int checksum) {}

    private final DamagedLogs storage;
    private final int name;

    /** The number under which this node's storage keeps the log. */
    private final int log;

    private final LogFormat format;
    private final boolean needsSnapshot;
    private final Map<CommandId, Long> intactLsns = new HashMap<>();
    private final Map<CommandId, Fetched> fetched = new HashMap<>();
    private final TreeSet<CommandId> missing = new TreeSet<>();
    private List<Bytes> outlines = List.of();
    private Map<CommandId, Bytes> lastRead = Map.of();

    /** @param needsSnapshot whether the state machine will be restored from this log's snapshot */
    RepairPlan(DamagedLogs storage, int name, int log, LogFormat format, boolean needsSnapshot) {
        this.storage = storage;
        this.name = name;
        this.log = log;
        this.format = format;
        this.needsSnapshot = needsSnapshot;
        long lsn = storage.firstLsn(log);
        for (Bytes outline : storage.outlines(log)) {
            if (storage.isIntact(log, lsn)) {
                for (CommandId id : CommandId.commandsIn(outline, format).keySet()) {
                    intactLsns.put(id, lsn);
                }
            }
            lsn++;
        }
        replan();
    }

    @Override
    public int log() {
        return name;
    }

    int storedLog() {
        return log;
    }

    @Override
    public SnapshotStore snapshots() {
        return storage.snapshots(log);
    }

    /**
     * Recomputes which records the repaired log will contain, given the current snapshot, and which of their commands
     * are still missing.
     */
    private void replan() {
        try {
            outlines = format.compact(storage.outlines(log), snapshots().current());
        } catch (IllegalArgumentException e) {
            throw storage.refusal(String.valueOf(e.getMessage()));
        }
        missing.clear();
        outlines.forEach(outline -> CommandId.commandsIn(outline, format).keySet().stream()
                .filter(id -> !intactLsns.containsKey(id) && !fetched.containsKey(id))
                .forEach(missing::add));
    }

    /** Replans after a peer's snapshot, at {@link #snapshotMin} or later, has become the current one. */
    @Override
    public void onSnapshotFetched() {

        replan();
        long position = snapshots().current().orElseThrow().position();
        check(!lacksSnapshot(), "log %d still has a damaged snapshot after fetching one at position %d", log, position);
        check(
                missing.isEmpty() || missing.first().position() > position,
                "log %d still lacks %d commands, although its new snapshot at position %d covers some",
                log,
                missing.size(),
                position);
    }

    /** The members found in the log and the snapshot, newest membership first. */
    List<Member> members() {
        return format.memberships(outlines, snapshots().current()).stream()
                .sorted(Comparator.comparingLong(Membership::version).reversed())
                .flatMap(membership -> membership.members().stream())
                .toList();
    }

    @Override
    public boolean lacksSnapshot() {
        return needsSnapshot && snapshots().isDamaged();
    }

    @Override
    public boolean isComplete() {
        return missing.isEmpty() && !lacksSnapshot();
    }

    /** The lowest position of a snapshot that would supply the missing data. */
    @Override
    public long snapshotMin() {
        check(!isComplete(), "a snapshot is wanted for log %d, which lacks nothing", log);
        return lacksSnapshot()
                ? snapshots().current().orElseThrow().position()
                : missing.last().position();
    }

    /** The missing commands as ranges, limited to the first {@link #RUNS_MAX} ranges. */
    @Override
    public List<RepairMessage.Run> missingRuns() {
        ArrayDeque<RepairMessage.Run> runs = new ArrayDeque<>();
        for (CommandId id : missing) {
            RepairMessage.Run last = runs.peekLast();
            boolean continues = last != null && last.epoch() == id.epoch() && last.last() + 1 == id.position();
            if (!continues && runs.size() == RUNS_MAX) {
                break;
            }
            runs.addLast(new RepairMessage.Run(
                    continues ? runs.removeLast().first() : id.position(), id.position(), id.epoch()));
        }
        return List.copyOf(runs);
    }

    /** Stores a command from a peer if it is missing, and returns whether it was. */
    @Override
    public boolean take(CommandId id, Bytes command) throws IOException {
        if (!missing.remove(id)) {
            return false;
        }
        long offset = storage.scratch().size();
        storage.scratch().write(offset, command.asByteBuffer());
        Fetched earlier = fetched.put(id, new Fetched(offset, command.size(), Checksums.of(command)));
        check(
                earlier == null && !intactLsns.containsKey(id),
                "log %d takes the command at position %d of epoch %d from a peer, but already has it",
                log,
                id.position(),
                id.epoch());
        return true;
    }

    @Override
    public int fetchedCount() {
        return fetched.size();
    }

    /** Describes what an incomplete plan is missing, for the operator. */
    String describeMissing() {
        return lacksSnapshot()
                ? "a snapshot at position " + snapshotMin() + " or later"
                : missing.size()
                        + " of the commands at positions "
                        + missing.first().position()
                        + " to "
                        + missing.last().position();
    }

    @Override
    public int size() {
        check(isComplete(), "log %d is rewritten while it lacks %d commands or its snapshot", log, missing.size());
        return outlines.size();
    }

    @Override
    public Bytes get(int index) throws IOException {
        Bytes outline = outlines.get(index);
        Map<CommandId, Bytes> commands = CommandId.commandsIn(outline, format);
        for (Map.Entry<CommandId, Bytes> command : commands.entrySet()) {
            command.setValue(read(command.getKey()));
        }
        Bytes record = format.substitute(
                outline,
                (position, epoch, empty) -> Objects.requireNonNull(commands.get(new CommandId(position, epoch))));
        check(
                CommandId.commandsIn(record, format).equals(commands),
                "rebuilt record %d of log %d does not contain the %d commands that were put into it",
                index,
                log,
                commands.size());
        return record;
    }

    private Bytes read(CommandId id) throws IOException {
        Fetched location = fetched.get(id);
        if (location != null) {
            byte[] bytes = new byte[location.size];
            storage.scratch().read(location.offset, ByteBuffer.wrap(bytes));
            if (Checksums.of(Bytes.wrap(bytes)) != location.checksum) {
                throw new DamagedAgainException(id);
            }
            return Bytes.wrap(bytes);
        }
        if (!lastRead.containsKey(id)) {
            long lsn = intactLsns.getOrDefault(id, 0L);
            check(
                    lsn > 0,
                    "log %d has no source for the command at position %d of epoch %d",
                    log,
                    id.position(),
                    id.epoch());
            Bytes record = storage.record(log, lsn).orElseThrow(() -> new DamagedAgainException(id));
            lastRead = CommandId.commandsIn(record, format);
            check(
                    lastRead.containsKey(id),
                    "record %d of log %d lacks the command at position %d, which its outline lists",
                    lsn,
                    log,
                    id.position());
        }
        return Objects.requireNonNull(lastRead.get(id));
    }
}
