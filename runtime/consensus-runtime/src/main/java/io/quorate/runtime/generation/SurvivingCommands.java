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
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The commands of one generation in the logs of stopped nodes, decided or not. For each position it keeps the entry
 * that a new leader would choose. Commands stay on disk until they are read.
 */
final class SurvivingCommands implements AutoCloseable {

    private static final int BATCH_DECISIONS_MAX = 1_024;
    private static final long BATCH_BYTES_MAX = 4 << 20;

    private record Key(long position, long epoch) {}

    private record Location(ReplicaLog log, long lsn) {}

    /**
     * What one log holds.
     *
     * @param epochs of all its entries, by position
     * @param decided up to which its entries are known to be the decided ones
     * @param last its last entry of any kind, or else that of its snapshot
     */
    private record Contents(SortedMap<Long, Long> epochs, long decided, Key last) {}

    private static final Comparator<Key> BY_RECENCY =
            Comparator.comparingLong(Key::epoch).thenComparingLong(Key::position);

    private final LogFormat format;
    private final Function<Bytes, RecordSummary> summaries;
    private final List<ReplicaLog> open = new ArrayList<>();
    private final List<Contents> logs = new ArrayList<>();

    /** The entry of each position. It is a command if it has {@link #copies}. */
    private final TreeMap<Long, Key> chosen = new TreeMap<>();

    private final Map<Key, List<Location>> copies = new HashMap<>();

    /** The commands of the record that was read last; the next position is often in it too. */
    private final Map<Key, Bytes> recent = new HashMap<>();

    SurvivingCommands(LogFormat format, Function<Bytes, RecordSummary> summaries) {
        this.summaries = summaries;
        this.format = format;
    }

    /**
     * Adds the entries of a log, and takes over closing it.
     *
     * @param applied the position up to which its node is known to have applied them
     */
    void add(ReplicaLog log, Optional<SnapshotInfo> snapshot, long applied) {
        open.add(log);
        List<Bytes> outlines = new ArrayList<>();
        Map<Key, Long> lsns = new HashMap<>();
        log.replay((lsn, record) -> {
            commandsIn(record).keySet().forEach(key -> lsns.put(key, lsn));
            // Copy the outline (the record without its commands): it may be a view that
            // keeps the whole record in memory.
            outlines.add(Bytes.wrap(format.outline(record).toByteArray()));
        });
        lsns.forEach((key, lsn) ->
                copies.computeIfAbsent(key, _ -> new ArrayList<>()).add(new Location(log, lsn)));
        LogFormat.Entries entries = format.entries(outlines, snapshot);
        logs.add(new Contents(
                entries.epochs(), Math.max(applied, entries.decided()), lastOf(format.compact(outlines, snapshot))));
    }

    private Key lastOf(List<Bytes> outlines) {
        Key last = new Key(0, 0);
        for (Bytes outline : outlines) {
            RecordSummary summary = summaries.apply(outline);
            if (summary.lastPosition() > 0) {
                last = new Key(summary.lastPosition(), summary.epoch());
            }
        }
        return last;
    }

    /**
     * Chooses for an engine that decides out of order: the highest epoch wins.
     *
     * @param decided the group is known to have decided up to here, perhaps without these logs. So such a position
     *     stays empty unless one of them is known to have its decided entry
     */
    void chooseByEpoch(long decided) {
        for (Contents log : logs) {
            log.epochs().forEach((position, epoch) -> {
                if (position > decided || position <= log.decided()) {
                    chosen.merge(position, new Key(position, epoch), BinaryOperator.maxBy(BY_RECENCY));
                }
            });
        }
    }

    /**
     * Chooses for an engine that decides in order. The most up-to-date log has every decided entry of the others,
     * except the early ones that it has dropped. Those come from a log that is known to have decided them, or that
     * agrees on a later entry.
     *
     * @param decided see {@link #chooseByEpoch}
     */
    void chooseByRecency(long decided) {
        logs.sort(Comparator.comparing(Contents::last, BY_RECENCY).reversed());
        Key newest = logs.get(0).last();
        for (Contents log : logs) {
            boolean isUpToDate = log.last().equals(newest) && log.last().position() >= decided;
            long upTo = isUpToDate ? log.last().position() : Math.max(log.decided(), lastAgreed(log));
            log.epochs()
                    .headMap(upTo + 1)
                    .forEach((position, epoch) -> chosen.putIfAbsent(position, new Key(position, epoch)));
        }
    }

    private long lastAgreed(Contents log) {
        return log.epochs().entrySet().stream()
                .filter(entry -> new Key(entry.getKey(), entry.getValue()).equals(chosen.get(entry.getKey())))
                .mapToLong(Map.Entry::getKey)
                .max()
                .orElse(0);
    }

    /** The position before the first one after {@code position} that has no entry. */
    long endOfRunAfter(long position) {
        long end = position;
        while (chosen.containsKey(end + 1)) {
            end++;
        }
        return end;
    }

    /** The position after which the logs have each entry up to {@code position}, or a batch of them. */
    long startOfBatchUpTo(long position) {
        long start = position;
        while (chosen.containsKey(start) && position - start < BATCH_DECISIONS_MAX) {
            start--;
        }
        return start;
    }

    /**
     * Passes the commands after one position and up to another to {@code batches}, in order. Stops before the first
     * command that is damaged in all logs.
     *
     * @return the position of that damaged command; empty if there is none
     */
    OptionalLong forEachBatch(long after, long upTo, Consumer<List<Decision>> batches) {
        List<Decision> batch = new ArrayList<>();
        long bytes = 0;
        OptionalLong damaged = OptionalLong.empty();
        for (Key key : chosen.subMap(after, false, upTo, true).values()) {
            if (!copies.containsKey(key)) {
                continue;
            }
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

    /** Closes the logs. */
    @Override
    public void close() {
        open.forEach(ReplicaLog::close);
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
        format.substitute(record, (position, epoch, command) -> {
            found.put(new Key(position, epoch), command);
            return Bytes.EMPTY;
        });
        return found;
    }
}
