package io.quorate.kv.resp.tracking;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/** The {@link TrackingTable}s of all event loops of a node. Thread-safe. */
public final class Tracking {

    private final long bytesMax;
    private final List<TrackingTable> tables = new CopyOnWriteArrayList<>();

    /** Creates the tracking of a node, whose tracked keys take at most {@code bytesMax}. */
    public Tracking(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Creates the table of one more event loop. */
    public TrackingTable addLoop(Executor executor) {
        TrackingTable table = new TrackingTable(this, executor);
        tables.add(table);
        return table;
    }

    List<TrackingTable> tables() {
        return tables;
    }

    long tableBytesMax() {
        return bytesMax / tables.size();
    }

    /** The sums over all event loops, so a key counts once for each that tracks it. */
    public TrackingTable.Sizes sizes() {
        return tables.stream().map(TrackingTable::sizes).reduce(TrackingTable.Sizes.NONE, TrackingTable.Sizes::plus);
    }
}
