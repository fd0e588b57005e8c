package io.quorate.runtime.repair;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.repair.RepairMessage.Chunk;
import io.quorate.runtime.repair.RepairMessage.Fetch;
import io.quorate.runtime.repair.RepairMessage.Found;
import io.quorate.runtime.repair.RepairMessage.Run;
import io.quorate.runtime.repair.RepairMessage.Search;
import io.quorate.runtime.storage.Holdings;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives intact commands and snapshots to damaged peers. Used on the loop lane of its link. */
final class RepairSource {

    private static final Logger LOG = LoggerFactory.getLogger(RepairSource.class);
    private static final int SEARCHED_BYTES_MAX = 16 << 20;
    private static final int SEARCHED_RECORDS_MAX = 50_000;
    private static final long IDLE_NANOS = 30_000_000_000L;

    /** A snapshot that stays readable for a peer, even if a newer one replaces it. */
    private record Loan(InputStream in, Chunk last, long usedNanos) {}

    private record CachedResponse(Search search, Found found) {}

    private final Holdings holdings;
    private final RepairLink link;
    private final Map<NodeId, Loan> loans = new TreeMap<>();
    private final Map<NodeId, CachedResponse> responses = new TreeMap<>();
    private boolean withholdsSnapshots;

    RepairSource(Holdings holdings, RepairLink link) {
        this.holdings = holdings;
        this.link = link;
    }

    /** Answers a message, if it is a request for a log that is in use here. */
    void respond(NodeId from, RepairMessage message) {
        LogFormat format = holdings.formats().get(message.log());
        if (format == null) {
            return;
        }
        try {
            if (message instanceof Search search) {
                link.send(from, searchOnce(from, search, format));
            } else if (message instanceof Fetch fetch) {
                link.send(from, chunk(from, fetch));
            }
        } catch (IOException e) {
            LOG.warn("the data for the repair of node {} cannot be read: {}", from, e.getMessage());
            end(from);
        }
    }

    /** Lends only commands from now on. */
    void withholdSnapshots() {
        withholdsSnapshots = true;
    }

    Optional<SnapshotInfo> snapshot(int log) {
        SnapshotStore store = holdings.snapshots(log);
        return withholdsSnapshots || store.isDamaged() ? Optional.empty() : store.current();
    }

    /** The snapshot as a peer can fetch it. Only one that the peer wants is worth an export. */
    private Optional<SnapshotInfo> offer(int log, long positionMin) {
        return snapshot(log)
                .filter(snapshot -> positionMin > 0 && snapshot.position() >= positionMin)
                .flatMap(snapshot -> holdings.snapshots(log).transferable());
    }

    /** A peer repeats its request while a slow disk is searched; that must not slow it further. */
    private Found searchOnce(NodeId from, Search search, LogFormat format) throws IOException {
        CachedResponse last = responses.get(from);
        if (last == null || !last.search.equals(search) || last.found.nextLsn() == 0) {
            last = new CachedResponse(search, search(search, format));
            responses.put(from, last);
        }
        return last.found;
    }

    private Found search(Search search, LogFormat format) throws IOException {
        int log = search.log();
        NavigableMap<Long, Run> runs = new TreeMap<>();
        search.runs().forEach(run -> runs.put(run.first(), run));
        SortedMap<CommandId, Bytes> found = new TreeMap<>();
        long lsn = Math.max(search.fromLsn(), holdings.firstLsn(log));
        long last = runs.isEmpty() ? 0 : holdings.lastLsn(log);
        long capacity = link.chunkBytes();
        long searched = 0;
        for (long end = Math.min(last, lsn + SEARCHED_RECORDS_MAX);
                lsn <= end && searched < SEARCHED_BYTES_MAX;
                lsn++) {
            Bytes record = holdings.record(log, lsn).orElse(Bytes.EMPTY);
            searched += record.size();
            Map<CommandId, Bytes> wanted = wanted(record, format, runs);
            for (Bytes command : wanted.values()) {
                capacity -= RepairCodec.COMMAND_OVERHEAD_BYTES + command.size();
            }
            if (capacity < 0 && !found.isEmpty()) {
                break;
            }
            found.putAll(wanted);
        }
        // The largest command leaves no room for the header of a snapshot.
        return new Found(
                log,
                search.fromLsn(),
                lsn > last ? 0 : lsn,
                found.isEmpty() ? offer(log, search.snapshotMin()) : Optional.empty(),
                found);
    }

    private static Map<CommandId, Bytes> wanted(
            Bytes record, LogFormat format, NavigableMap<Long, Run> runs) {
        if (record.isEmpty()) {
            return Map.of();
        }
        Map<CommandId, Bytes> commands = CommandId.commandsIn(record, format);
        commands.keySet()
                .removeIf(
                        id -> {
                            Map.Entry<Long, Run> run = runs.floorEntry(id.position());
                            return run == null
                                    || run.getValue().last() < id.position()
                                    || run.getValue().epoch() != id.epoch();
                        });
        return commands;
    }

    private Chunk chunk(NodeId to, Fetch fetch) throws IOException {
        Loan loan = loans.get(to);
        if (loan != null
                && loan.last.log() == fetch.log()
                && loan.last.position() == fetch.position()) {
            if (loan.last.offset() == fetch.offset()) {
                return loan.last;
            }
            if (loan.last.offset() + loan.last.bytes().size() == fetch.offset()) {
                return read(to, fetch, loan.in);
            }
        }
        Chunk gone = new Chunk(fetch.log(), fetch.position(), fetch.offset(), Bytes.EMPTY);
        SnapshotInfo current = offer(fetch.log(), fetch.position()).orElse(null);
        if (current == null || current.position() != fetch.position()) {
            return gone;
        }
        end(to);
        InputStream in = holdings.snapshots(fetch.log()).open(current);
        loans.put(to, new Loan(in, gone, link.lanes().nanoTime()));
        in.skipNBytes(fetch.offset());
        return read(to, fetch, in);
    }

    private Chunk read(NodeId to, Fetch fetch, InputStream in) throws IOException {
        Chunk chunk =
                new Chunk(
                        fetch.log(),
                        fetch.position(),
                        fetch.offset(),
                        Bytes.wrap(in.readNBytes(link.chunkBytes())));
        loans.put(to, new Loan(in, chunk, link.lanes().nanoTime()));
        return chunk;
    }

    void endIdleLoans() {
        responses.clear();
        long now = link.lanes().nanoTime();
        new TreeMap<>(loans)
                .forEach(
                        (peer, loan) -> {
                            if (now - loan.usedNanos > IDLE_NANOS) {
                                end(peer);
                            }
                        });
    }

    private void end(NodeId peer) {
        Loan loan = loans.remove(peer);
        try {
            if (loan != null) {
                loan.in.close();
            }
        } catch (IOException e) {
            LOG.debug("the snapshot that node {} has read cannot be closed", peer, e);
        }
    }

    void close() {
        List.copyOf(loans.keySet()).forEach(this::end);
    }
}
