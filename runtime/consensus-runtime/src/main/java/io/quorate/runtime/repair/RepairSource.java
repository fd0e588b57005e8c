package io.quorate.runtime.repair;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.repair.RepairMessage.Chunk;
import io.quorate.runtime.repair.RepairMessage.Fetch;
import io.quorate.runtime.repair.RepairMessage.Found;
import io.quorate.runtime.repair.RepairMessage.Run;
import io.quorate.runtime.repair.RepairMessage.Search;
import io.quorate.runtime.storage.Holdings;
import io.quorate.runtime.transfer.ChunkReader;
import io.quorate.runtime.transfer.SnapshotSource;
import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves intact commands and snapshots to damaged peers. Used on the loop lane of its {@link RepairLink}. */
final class RepairSource {

    private static final Logger LOG = LoggerFactory.getLogger(RepairSource.class);
    private static final int SEARCHED_BYTES_MAX = 16 << 20;
    private static final int SEARCHED_RECORDS_MAX = 50_000;

    private record CachedResponse(Search search, Found found) {}

    private final Holdings holdings;
    private final RepairLink link;
    private final SnapshotSource snapshots;
    private final Map<NodeId, CachedResponse> responses = new TreeMap<>();

    RepairSource(Holdings holdings, RepairLink link) {
        this.holdings = holdings;
        this.link = link;
        this.snapshots = new SnapshotSource(
                link.chunkBytes(), link.transfers(), link.lanes()::nanoTime, link.lanes()::loopAfter);
    }

    /** Responds to a request for a log that is in use here, and ignores all other messages. */
    void respond(NodeId from, RepairMessage message) {
        LogFormat format = holdings.format(message.log()).orElse(null);
        if (format == null) {
            return;
        }
        try {
            if (message instanceof Search search) {
                link.send(from, searchOnce(from, search, format));
            } else if (message instanceof Fetch fetch) {
                serve(from, fetch);
            }
        } catch (IOException e) {
            LOG.warn("the data for the repair of node {} cannot be read: {}", from, e.getMessage());
        }
    }

    private Optional<SnapshotInfo> offer(int log, long positionMin) {
        return positionMin <= 0 ? Optional.empty() : SnapshotSource.offer(holdings.snapshots(log), positionMin);
    }

    /**
     * Searches the log for the commands that a peer asks for. The last response to each peer is cached, so that a
     * request that was resent while a slow disk was being searched does not repeat the search.
     */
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
        check(
                lsn > last || lsn > search.fromLsn(),
                "a search from LSN %d would continue at LSN %d, so it would never end",
                search.fromLsn(),
                lsn);
        // Offer a snapshot only in a response without commands: the snapshot's header and a large
        // command may not fit into one message.
        return new Found(
                log,
                search.fromLsn(),
                lsn > last ? 0 : lsn,
                found.isEmpty() ? offer(log, search.snapshotMin()) : Optional.empty(),
                found);
    }

    private static Map<CommandId, Bytes> wanted(Bytes record, LogFormat format, NavigableMap<Long, Run> runs) {
        if (record.isEmpty()) {
            return Map.of();
        }
        Map<CommandId, Bytes> commands = CommandId.commandsIn(record, format);
        commands.keySet().removeIf(id -> {
            Map.Entry<Long, Run> run = runs.floorEntry(id.position());
            return run == null
                    || run.getValue().last() < id.position()
                    || run.getValue().epoch() != id.epoch();
        });
        return commands;
    }

    private void serve(NodeId to, Fetch fetch) {
        int log = fetch.log();
        ChunkReader.Reply reply = (offset, bytes) -> link.send(to, new Chunk(log, fetch.position(), offset, bytes));
        snapshots.serve(to, log, holdings.snapshots(log), fetch, reply);
    }

    /** Drops cached responses, and closes snapshots that no peer is reading any more. */
    void releaseIdle() {
        responses.clear();
        snapshots.closeIdle(link.lanes().nanoTime());
    }

    void close() {
        snapshots.close();
    }
}
