package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Decision;
import io.quorate.api.LogFormat;
import io.quorate.api.RecordSummary;
import io.quorate.api.ReplicaLog;
import io.quorate.api.SnapshotInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The commands of one generation in the logs of stopped nodes, decided or not. For each position it
 * keeps the command of the highest epoch, as a new leader would. Commands stay on disk until they
 * are read.
 */
final class SurvivingCommands {

    private static final int BATCH_DECISIONS_MAX = 1_024;
    private static final long BATCH_BYTES_MAX = 4 << 20;

    private record Key(long position, long epoch) {}

    private record Location(ReplicaLog log, long lsn) {}

    /** The commands of one log, and its last entry of any kind. */
    private record Contents(List<Key> commands, Key last) {}

    private static final Comparator<Key> BY_RECENCY =
            Comparator.comparingLong(Key::epoch).thenComparingLong(Key::position);

    private final LogFormat format;
    private final Function<Bytes, RecordSummary> summaries;
    private final List<Contents> logs = new ArrayList<>();
    private final TreeMap<Long, Key> chosen = new TreeMap<>();
    private final Map<Key, List<Location>> copies = new HashMap<>();

    /** The commands of the record that was read last; the next position is often in it too. */
    private final Map<Key, Bytes> recent = new HashMap<>();

    SurvivingCommands(LogFormat format, Function<Bytes, RecordSummary> summaries) {
        this.summaries = summaries;
        this.format = format;
    }

    /**
     * Adds the commands of a log, except those that later records or the snapshot have superseded.
     * The log must stay open.
     */
    void add(ReplicaLog log, Optional<SnapshotInfo> snapshot) {
        List<Bytes> outlines = new ArrayList<>();
        Map<Key, Long> lsns = new HashMap<>();
        log.replay(
                (lsn, record) -> {
                    commandsIn(record).keySet().forEach(key -> lsns.put(key, lsn));
                    // Copy the outline (the record without its commands): it may be a view that
                    // keeps the whole record in memory.
                    outlines.add(Bytes.wrap(format.outline(record).toByteArray()));
                });
        List<Key> commands = new ArrayList<>();
        Key last = new Key(0, 0);
        for (Bytes outline : format.compact(outlines, snapshot)) {
            RecordSummary summary = summaries.apply(outline);
            last =
                    summary.lastPosition() > 0
                            ? new Key(summary.lastPosition(), summary.epoch())
                            : last;
            commands.addAll(commandsIn(outline).keySet());
        }
        for (Key key : commands) {
            copies.computeIfAbsent(key, unused -> new ArrayList<>())
                    .add(new Location(log, Objects.requireNonNull(lsns.get(key))));
            chosen.merge(key.position(), key, BinaryOperator.maxBy(BY_RECENCY));
        }
        logs.add(new Contents(commands, last));
    }

    /**
     * Keeps only the commands of the most up-to-date log. In an engine that decides in order, that
     * log has every decided command of the others.
     */
    void keepNewestLog() {
        chosen.clear();
        Collections.max(logs, Comparator.comparing(Contents::last, BY_RECENCY))
                .commands()
                .forEach(key -> chosen.put(key.position(), key));
    }

    /**
     * Passes the commands after a position to {@code batches}, in order. Stops before the first
     * command that is damaged in all logs.
     *
     * @return the position of that damaged command; empty if there is none
     */
    OptionalLong forEachBatchAfter(long position, Consumer<List<Decision>> batches) {
        List<Decision> batch = new ArrayList<>();
        long bytes = 0;
        OptionalLong damaged = OptionalLong.empty();
        for (Key key : chosen.tailMap(position, false).values()) {
            Bytes command = read(key);
            if (command == null) {
                damaged = OptionalLong.of(key.position());
                break;
            }
            batch.add(new Decision(key.position(), key.epoch(), command));
            bytes += command.size();
            if (batch.size() == BATCH_DECISIONS_MAX || bytes >= BATCH_BYTES_MAX) {
                batches.accept(List.copyOf(batch));
                batch.clear();
                bytes = 0;
            }
        }
        if (!batch.isEmpty()) {
            batches.accept(batch);
        }
        return damaged;
    }

    private @Nullable Bytes read(Key key) {
        for (Location copy : Objects.requireNonNull(copies.get(key))) {
            if (!recent.containsKey(key)) {
                recent.clear();
                recent.putAll(commandsAt(copy));
            }
        }
        return recent.get(key);
    }

    private Map<Key, Bytes> commandsAt(Location copy) {
        try {
            return commandsIn(copy.log().read(copy.lsn()));
        } catch (ConsensusException e) {
            if (e.error() instanceof ConsensusError.Corrupt) {
                return Map.of();
            }
            throw e;
        }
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
