package io.quorate.raft.core;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import io.quorate.api.Membership;
import io.quorate.api.SnapshotInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Interprets Raft's log records for the repair of a damaged log. An index and a term identify one entry (§5.3). */
public final class RaftLogFormat implements LogFormat {

    private static final long BOOTS_PER_STORAGE_MAX = 1 << 20;

    /** Creates the format, which is stateless. */
    public RaftLogFormat() {}

    @Override
    public Bytes substitute(Bytes record, Substitution substitution) {
        if (!Records.isCommand(record)) {
            return record;
        }
        Entry entry = Records.entry(record);
        return outline(record).concat(substitution.of(entry.index(), entry.term(), entry.command()));
    }

    @Override
    public Bytes outline(Bytes record) {
        return Records.isCommand(record) ? record.slice(0, Records.ENTRY_OVERHEAD_BYTES) : record;
    }

    @Override
    public List<Bytes> compact(List<Bytes> outlines, Optional<SnapshotInfo> snapshot) {
        Replay replay = new Replay();
        outlines.forEach(outline -> Records.read(outline, replay));
        return replay.after(
                snapshot.map(SnapshotInfo::position).orElse(0L),
                snapshot.map(info -> SnapshotHeader.decode(info.header()).term())
                        .orElse(0L));
    }

    @Override
    public Entries entries(List<Bytes> outlines, Optional<SnapshotInfo> snapshot) {
        Replay replay = new Replay();
        outlines.forEach(outline -> Records.read(outline, replay));
        SortedMap<Long, Long> terms = new TreeMap<>();
        replay.entries.forEach((index, entry) -> terms.put(index, entry.term()));
        long index = snapshot.map(SnapshotInfo::position).orElse(0L);
        long term = snapshot.map(info -> SnapshotHeader.decode(info.header()).term())
                .orElse(0L);
        // A peer's snapshot supersedes a log that neither contains its last entry nor follows it.
        if (replay.base < index && !Objects.equals(terms.get(index), term)) {
            terms.clear();
        }
        return new Entries(terms, index);
    }

    @Override
    public List<Bytes> startingAt(SnapshotInfo snapshot, long epoch) {
        long term = SnapshotHeader.decode(snapshot.header()).term();
        // Choose a boot count that this node did not use before it lost its storage. Replies to its
        // earlier read requests carry those counts, and may still arrive. A restored group's
        // positions are too high to be multiplied, so the count wraps.
        long positionsMax = Records.NUMBER_MAX / BOOTS_PER_STORAGE_MAX - 1;
        long bootCount = ((snapshot.position() - 1) % positionsMax + 1) * BOOTS_PER_STORAGE_MAX;
        return List.of(
                Records.hardState(new HardState(Math.max(term, epoch), Optional.empty(), bootCount)),
                Records.beginning(snapshot.position(), term));
    }

    @Override
    public List<Membership> memberships(List<Bytes> outlines, Optional<SnapshotInfo> snapshot) {
        Stream<Configuration> logged = outlines.stream()
                .filter(Records::isEntry)
                .map(Entry::decode)
                .filter(entry -> entry.kind() == Entry.Kind.CONFIGURATION)
                .map(entry -> Configuration.decode(entry.command()));
        return Stream.concat(
                        snapshot.stream()
                                .map(info ->
                                        SnapshotHeader.decode(info.header()).configuration()),
                        logged)
                .map(Configuration::membership)
                .toList();
    }

    /**
     * Replays outlines (records without their commands) to find the records that are still in effect. Unlike
     * {@link Recovery}, it keeps the log's first entry, since the repair may start from a snapshot that ends just
     * before it.
     */
    private static final class Replay implements Records.Reader {

        private final TreeMap<Long, Entry> entries = new TreeMap<>();
        private HardState state = HardState.NONE;
        private final Map<Long, HardState> statesOfTerms = new TreeMap<>();
        private @Nullable Configuration bootstrap;
        private long base;

        @Override
        public void onEntry(Entry entry) {
            entries.tailMap(entry.index(), true).clear();
            entries.put(entry.index(), entry);
            base = entries.firstKey() - 1;
        }

        @Override
        public void onHardState(HardState hardState) {
            state = hardState;
            statesOfTerms.put(state.currentTerm(), state);
        }

        @Override
        public void onBeginning(long index, long term) {
            entries.clear();
            base = index;
        }

        @Override
        public void onBootstrap(Configuration configuration) {
            bootstrap = configuration;
        }

        List<Bytes> after(long index, long term) {
            if (base > index) {
                throw new IllegalArgumentException(
                        "the log begins after " + base + ", and the snapshot ends at " + index);
            }
            List<Bytes> records = new ArrayList<>();
            // The vote in the last entry's term shows whether the state may be ahead of the log.
            HardState earlier = statesOfTerms.get(
                    entries.isEmpty() ? term : entries.lastEntry().getValue().term());
            if (earlier != null
                    && earlier.currentTerm() < state.currentTerm()
                    && earlier.votedFor().isPresent()) {
                records.add(Records.hardState(earlier));
            }
            if (state.bootCount() > 0) {
                records.add(Records.hardState(state));
            }
            if (index > 0) {
                records.add(Records.beginning(index, term));
            } else if (bootstrap != null) {
                records.add(Records.bootstrap(bootstrap));
            }
            // §7: if the entry at the snapshot's index has another term, the entries after it can
            // never be committed.
            Entry last = entries.get(index);
            if (last == null || last.term() == term) {
                entries.tailMap(index, false).values().forEach(entry -> records.add(entry.encoded()));
            }
            return records;
        }
    }
}
