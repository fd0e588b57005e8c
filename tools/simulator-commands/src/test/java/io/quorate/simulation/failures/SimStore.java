package io.quorate.simulation.failures;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TransactionalStore;
import io.quorate.simulation.failures.Application.Data;
import io.quorate.testkit.sim.SimRandom;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A database that syncs only for a snapshot, a restore and its close. */
final class SimStore implements TransactionalStore<Data> {

    static final String FULL = "No space left on device";

    private record Commit(long position, Data data, Map<Bytes, Bytes> rows) {}

    /** What outlives a process: the last synced commit, and those after it. */
    static final class Files {
        private final List<Commit> commits = new ArrayList<>(List.of(new Commit(0, new Data(0, false), Map.of())));

        boolean isFull;

        private Commit last() {
            return commits.get(commits.size() - 1);
        }

        private void sync() {
            commits.subList(0, commits.size() - 1).clear();
        }

        /** Returns whether a commit is lost. */
        boolean losePower(SimRandom random) {
            List<Commit> lost = commits.subList(1 + random.below(commits.size()), commits.size());
            boolean loses = !lost.isEmpty();
            lost.clear();
            sync();
            return loses;
        }
    }

    /** Reads the data of a snapshot. */
    interface Loader {
        Data load(DataInputStream in) throws IOException;
    }

    private final Files files;
    private final Loader loader;
    private Data batch;
    private Data beforeCommand;

    SimStore(Files files, Loader loader) {
        this.files = files;
        this.loader = loader;
        rollBack();
    }

    @Override
    public long position() {
        return files.last().position;
    }

    @Override
    public Map<Bytes, Bytes> sessionRows() {
        return files.last().rows;
    }

    @Override
    public Data beginCommand(InstantSource time) {
        beforeCommand = batch.copy();
        return batch;
    }

    @Override
    public void endCommand() throws UncertainFailure {
        if (batch.failure != null) {
            throw new UncertainFailure(batch.failure);
        }
    }

    @Override
    public boolean undoCommand() throws UncertainFailure {
        endCommand();
        batch = beforeCommand;
        return true;
    }

    @Override
    public void rollBack() {
        batch = files.last().data.copy();
    }

    @Override
    public void commit(long position, Map<Bytes, Optional<Bytes>> changes) throws IOException {
        if (files.isFull) {
            throw new IOException(FULL);
        }
        Map<Bytes, Bytes> rows = new TreeMap<>(sessionRows());
        changes.forEach((key, value) -> rows.compute(key, (same, old) -> value.orElse(null)));
        files.commits.add(new Commit(position, batch.copy(), rows));
    }

    @Override
    public <V> V query(Query<Data, V> query) throws Exception {
        return query.run(files.last().data.copy());
    }

    @Override
    public StateSnapshot snapshot() {
        files.sync();
        return new Saved(position(), files.last().data, sessionRows());
    }

    @Override
    public StateSnapshot canonicalForm() {
        return new Saved(position(), files.last().data, Map.of());
    }

    @Override
    public void restore(long position, InputStream source) throws IOException {
        DataInputStream in = new DataInputStream(source);
        Map<Bytes, Bytes> rows = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            rows.put(read(in), read(in));
        }
        files.commits.add(new Commit(position, loader.load(in), rows));
        files.sync();
        rollBack();
    }

    private static Bytes read(DataInputStream in) throws IOException {
        return Bytes.wrap(in.readNBytes(in.readInt()));
    }

    @Override
    public void close() {
        files.sync();
    }

    private record Saved(long position, Data data, Map<Bytes, Bytes> rows) implements StateSnapshot {
        @Override
        public void writeTo(OutputStream target) throws IOException {
            DataOutputStream out = new DataOutputStream(target);
            out.writeInt(rows.size());
            for (Map.Entry<Bytes, Bytes> row : rows.entrySet()) {
                for (Bytes part : List.of(row.getKey(), row.getValue())) {
                    out.writeInt(part.size());
                    part.writeTo(out);
                }
            }
            data.writeTo(out);
        }

        @Override
        public void close() {}
    }
}
