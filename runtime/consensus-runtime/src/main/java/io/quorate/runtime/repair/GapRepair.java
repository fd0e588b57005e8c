package io.quorate.runtime.repair;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.LogFormat;
import io.quorate.api.Member;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.storage.DamagedLogs;
import io.quorate.runtime.storage.SharedStorage;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs one log with {@link LogGaps} while the others of its storage are in use. The {@link Scrubber} fetches what it
 * lacks, and it is then written again behind its old records.
 */
public final class GapRepair implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GapRepair.class);

    /** The appends of other groups wait behind at most this many bytes. */
    private static final int STEP_BYTES = 1 << 20;

    private final SharedStorage storage;
    private final int stored;
    private final LogFormat format;
    private final LogGaps gaps;
    private final RepairPlan plan;

    // Both guarded by this.
    private @Nullable DiskFile scratch;
    private boolean isClosed;

    /** Reads the log of that name, which must have gaps and a format. Blocks. */
    public GapRepair(SharedStorage storage, LogDirectory directory, int name) {
        this.storage = storage;
        this.stored = directory.stored(name).orElseThrow();
        this.format = directory.format(name).orElseThrow();
        this.gaps = directory.gaps(name).orElseThrow();
        this.plan = new RepairPlan(new Remains(), name, stored, format, false);
    }

    RepairPlan plan() {
        return plan;
    }

    /** Describes what only a peer can supply; empty if the node's own files suffice. */
    public Optional<String> missing() {
        return plan.isComplete() ? Optional.empty() : Optional.of(plan.describeMissing());
    }

    /** The members found in the log and the snapshot, newest membership first. */
    public List<Member> members() {
        return plan.members();
    }

    /** Durably appends the repaired records once nothing is missing, and returns their range. */
    public LogGaps append() throws IOException {
        storage.awaitDurable(stored);
        long first = storage.files().lastLsn(stored) + 1;
        List<Bytes> step = new ArrayList<>();
        long bytes = 0;
        for (int i = 0; i < plan.size(); i++) {
            Bytes record = plan.get(i);
            step.add(record);
            bytes += record.size();
            if (bytes >= STEP_BYTES || i == plan.size() - 1) {
                storage.appendDurably(stored, List.copyOf(step));
                step.clear();
                bytes = 0;
            }
        }
        return new LogGaps(first, first + plan.size() - 1, Bytes.EMPTY);
    }

    private synchronized DiskFile openScratch() throws IOException {
        if (isClosed) {
            throw new ClosedChannelException();
        }
        if (scratch == null) {
            scratch = storage.openScratch(stored);
        }
        return scratch;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        try {
            if (scratch != null) {
                scratch.close();
                storage.removeScratch(stored);
            }
        } catch (IOException e) {
            LOG.warn("a file of a repair stays until the next start: {}", e.getMessage());
        }
    }

    private final class Remains implements DamagedLogs {
        @Override
        public long firstLsn(int log) {
            return gaps.firstLsn();
        }

        @Override
        public List<Bytes> outlines(int log) {
            return LongStream.rangeClosed(gaps.firstLsn(), gaps.lastLsn())
                    .mapToObj(lsn -> storage.files()
                            .record(log, lsn)
                            .orElseThrow(() -> refusal("record " + lsn + " of log " + log + " is damaged")))
                    .map(format::outline)
                    .toList();
        }

        @Override
        public boolean isIntact(int log, long lsn) {
            return gaps.isIntact(lsn);
        }

        @Override
        public Optional<Bytes> record(int log, long lsn) {
            return storage.files().record(log, lsn).filter(read -> gaps.isIntact(lsn));
        }

        @Override
        public SnapshotStore snapshots(int log) {
            return storage.files().snapshots(log);
        }

        @Override
        public DiskFile scratch() throws IOException {
            return openScratch();
        }

        @Override
        public ConsensusException refusal(String why) {
            return storage.corrupt(why);
        }
    }
}
