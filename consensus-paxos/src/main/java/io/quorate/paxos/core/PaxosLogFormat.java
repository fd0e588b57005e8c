package io.quorate.paxos.core;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import io.quorate.api.Membership;
import io.quorate.api.SnapshotInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Interprets the log records of Multi-Paxos for the repair of a damaged log. A slot and a ballot identify one value.
 */
public final class PaxosLogFormat implements LogFormat {

    /** Creates the format, which is stateless. */
    public PaxosLogFormat() {}

    @Override
    public Bytes substitute(Bytes record, Substitution substitution) {
        List<Item> items = new ArrayList<>(Records.items(record));
        items.replaceAll(item -> substitute(item, substitution));
        return items.isEmpty() ? record : Records.withItems(record, items);
    }

    private static Item substitute(Item item, Substitution substitution) {
        if (item.value().kind() != Value.Kind.COMMAND) {
            return item;
        }
        Bytes command = substitution.of(item.slot(), item.ballot(), item.value().payload());
        return new Item(item.slot(), item.ballot(), item.era(), Value.command(command));
    }

    @Override
    public List<Bytes> compact(List<Bytes> outlines, Optional<SnapshotInfo> snapshot) {
        long position = snapshot.map(SnapshotInfo::position).orElse(0L);
        Replay replay = new Replay();
        outlines.forEach(outline -> Records.read(outline, replay));
        if (replay.trimmed > position) {
            throw new IllegalArgumentException(
                    "the log begins after " + replay.trimmed + ", and the snapshot ends at " + position);
        }
        List<Bytes> records = valuesAfter(position, outlines);
        // A record that valuesAfter omitted may have held the highest promised ballot, so append a
        // checkpoint record that preserves that ballot.
        if (records.size() < outlines.size()) {
            records.add(Records.checkpoint(replay.promised, position, Math.max(position, replay.decided)));
        }
        return records;
    }

    @Override
    public Entries entries(List<Bytes> outlines, Optional<SnapshotInfo> snapshot) {
        long position = snapshot.map(SnapshotInfo::position).orElse(0L);
        Replay replay = new Replay();
        outlines.forEach(outline -> Records.read(outline, replay));
        // Without a checkpoint record since, the snapshot may be a peer's, and the values behind it
        // need not be the chosen ones.
        long after = replay.decided < position ? position : replay.trimmed;
        SortedMap<Long, Long> ballots = new TreeMap<>();
        outlines.stream()
                .flatMap(outline -> Records.items(outline).stream())
                .filter(item -> item.slot() > after)
                .forEach(item -> ballots.put(item.slot(), item.ballot()));
        return new Entries(ballots, Math.max(position, replay.decided));
    }

    @Override
    public List<Bytes> startingAt(SnapshotInfo snapshot, long epoch) {
        return List.of(Records.checkpoint(epoch, snapshot.position(), snapshot.position()));
    }

    @Override
    public List<Membership> memberships(List<Bytes> outlines, Optional<SnapshotInfo> snapshot) {
        Stream<Configuration> logged = outlines.stream()
                .flatMap(outline -> Records.items(outline).stream())
                .filter(item -> item.value().kind() == Value.Kind.CONFIGURATION)
                .map(item -> Configuration.decode(item.slot(), item.value().payload()));
        return Stream.concat(snapshot.stream().map(info -> Configurations.fromHeader(info.header())), logged)
                .map(Configuration::membership)
                .toList();
    }

    /**
     * Reduces the records to the last value of each slot after {@code position}, and omits the records that have no
     * value left.
     */
    private static List<Bytes> valuesAfter(long position, List<Bytes> outlines) {
        List<Bytes> records = new ArrayList<>();
        Set<Long> slots = new HashSet<>();
        for (int i = outlines.size() - 1; i >= 0; i--) {
            List<Item> kept = new ArrayList<>();
            for (Item item : Records.items(outlines.get(i))) {
                if (item.slot() > position && slots.add(item.slot())) {
                    kept.add(item);
                }
            }
            if (!kept.isEmpty()) {
                records.add(Records.withItems(outlines.get(i), kept));
            }
        }
        Collections.reverse(records);
        return records;
    }

    /** Replays a log to find its highest promise and its last checkpoint. */
    private static final class Replay implements Records.Replay {

        private long promised;
        private long trimmed;
        private long decided;

        @Override
        public void promised(long ballot) {
            promised = Math.max(promised, ballot);
        }

        @Override
        public void onValue(Item item, boolean isChosen) {
            // Nothing to do: valuesAfter collects the values, together with their records.
        }

        @Override
        public void onCheckpoint(long trimmedThen, long decidedThen) {
            trimmed = trimmedThen;
            decided = decidedThen;
        }
    }
}
