package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.GroupContext;
import io.quorate.api.StateSnapshot;
import io.quorate.api.VersionedStateMachine;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sets a timer for the command {@code NAME MILLIS}, and cancels it for {@code NAME}. */
class Alarms implements VersionedStateMachine {
    final List<String> fired = new ArrayList<>();
    GroupContext context;
    int executed;
    boolean isClosed;
    String loaded = "";
    long position;

    private final int version;
    private final int oldestReader;

    Alarms(int version, int oldestReader) {
        this.version = version;
        this.oldestReader = oldestReader;
    }

    @Override
    public int stateMachineVersion() {
        return version;
    }

    @Override
    public int oldestSnapshotReader() {
        return oldestReader;
    }

    @Override
    public void attachGroupContext(GroupContext attached) {
        context = attached;
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        position = context.position();
        return List.of(run(decisions.get(0)));
    }

    Bytes run(Decision decision) {
        executed++;
        String[] words = decision.command().toUtf8().split(" ", -1);
        boolean isDone = words.length == 1
                ? context.cancelTimer(words[0])
                : context.setTimer(words[0], Duration.ofMillis(Long.parseLong(words[1])));
        return Bytes.utf8(Boolean.toString(isDone));
    }

    @Override
    public void applyGroupTimer(String name) {
        fired.add(name + "@" + context.position());
    }

    @Override
    public long lastApplied() {
        return position;
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return new Saved(position, Bytes.EMPTY);
    }

    @Override
    public void restore(long restored, InputStream in) throws IOException {
        position = restored;
        loaded = "written by " + context.snapshotVersion() + ", in use " + context.versionInUse();
    }

    @Override
    public void close() {
        isClosed = true;
    }

    private record Saved(long position, Bytes bytes) implements StateSnapshot {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            bytes.writeTo(out);
        }

        @Override
        public void close() {}
    }

    /** The same, storing the rows itself. */
    static class Durable extends Alarms implements DurableStateMachine {
        final Map<Bytes, Bytes> rows = new HashMap<>();
        int reads;

        Durable(int version, int oldestReader) {
            super(version, oldestReader);
        }

        @Override
        public Bytes execute(Decision decision) {
            return run(decision);
        }

        @Override
        public void commit(long committed, Map<Bytes, Optional<Bytes>> changes) {
            changes.forEach((key, value) -> rows.compute(key, (same, old) -> value.orElse(null)));
            position = committed;
        }

        @Override
        public Map<Bytes, Bytes> sessionRows() {
            reads++;
            return rows;
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            return new Saved(position, Fields.write(out -> {
                out.writeInt(rows.size());
                for (Map.Entry<Bytes, Bytes> row : rows.entrySet()) {
                    Fields.bytes(out, row.getKey());
                    Fields.bytes(out, row.getValue());
                }
            }));
        }

        @Override
        public void restore(long restored, InputStream snapshot) throws IOException {
            DataInputStream in = new DataInputStream(snapshot);
            rows.clear();
            for (int left = in.readInt(); left > 0; left--) {
                rows.put(Fields.bytes(in), Fields.bytes(in));
            }
            super.restore(restored, snapshot);
        }
    }
}
