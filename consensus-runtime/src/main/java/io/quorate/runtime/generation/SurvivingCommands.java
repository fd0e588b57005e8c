package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.LogFormat;
import io.quorate.api.ReplicaLog;
import io.quorate.api.SnapshotInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The commands of one generation in the logs of stopped nodes, decided or not. For each position it
 * keeps the command of the highest epoch, as a new leader would. Commands stay on disk until they
 * are read.
 */
final class SurvivingCommands {

    private static final int BATCH_DECISIONS_MAX = 1_024;
    private static final long BATCH_BYTES_MAX = 4 << 20;

    private record Key(long position, long epoch) {}

    private record Location(Key key, ReplicaLog log, long lsn) {}

    private final LogFormat format;
    private final TreeMap<Long, Location> commands = new TreeMap<>();

    /** The commands of the record that was read last; the next position is often in it too. */
    private final Map<Key, Bytes> recent = new HashMap<>();

    SurvivingCommands(LogFormat format) {
        this.format = format;
    }

    /** Adds the commands that are in effect in a log, which must stay open. */
    void add(ReplicaLog log, Optional<SnapshotInfo> snapshot) {
        List<Bytes> outlines = new ArrayList<>();
        Map<Key, Long> lsns = new HashMap<>();
        log.replay(
                (lsn, record) -> {
                    commandsIn(record).keySet().forEach(key -> lsns.put(key, lsn));
                    // A copy, since an outline may be a view that keeps its whole record in memory.
                    outlines.add(Bytes.wrap(format.outline(record).toByteArray()));
                });
        for (Bytes outline : format.compact(outlines, snapshot)) {
            for (Key key : commandsIn(outline).keySet()) {
                commands.merge(
                        key.position(),
                        new Location(key, log, Objects.requireNonNull(lsns.get(key))),
                        (one, other) -> one.key().epoch() >= other.key().epoch() ? one : other);
            }
        }
    }

    /**
     * Drops the commands that follow one of a higher epoch. An engine that decides in order has
     * overwritten them in the log of a later leader.
     */
    void dropSuperseded() {
        long highest = 0;
        for (Location command : List.copyOf(commands.values())) {
            if (command.key().epoch() < highest) {
                commands.remove(command.key().position());
            }
            highest = Math.max(highest, command.key().epoch());
        }
    }

    /** Passes the commands after a position to {@code batches}, in order. */
    void forEachBatchAfter(long position, Consumer<List<Decision>> batches) {
        List<Decision> batch = new ArrayList<>();
        long bytes = 0;
        for (Location command : commands.tailMap(position, false).values()) {
            Decision decision = read(command);
            batch.add(decision);
            bytes += decision.command().size();
            if (batch.size() == BATCH_DECISIONS_MAX || bytes >= BATCH_BYTES_MAX) {
                batches.accept(List.copyOf(batch));
                batch.clear();
                bytes = 0;
            }
        }
        if (!batch.isEmpty()) {
            batches.accept(batch);
        }
    }

    private Decision read(Location command) {
        Key key = command.key();
        if (!recent.containsKey(key)) {
            recent.clear();
            recent.putAll(commandsIn(command.log().read(command.lsn())));
        }
        return new Decision(key.position(), key.epoch(), Objects.requireNonNull(recent.get(key)));
    }

    private Map<Key, Bytes> commandsIn(Bytes record) {
        Map<Key, Bytes> found = new HashMap<>();
        format.substitute(
                record,
                (position, epoch, command) -> {
                    found.put(new Key(position, epoch), command);
                    return Bytes.EMPTY;
                });
        return found;
    }
}
