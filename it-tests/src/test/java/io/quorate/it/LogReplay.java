package io.quorate.it;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.Settings;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.program.Programs;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import java.util.zip.GZIPInputStream;

/**
 * Applies a recorded log to an empty store, and describes all that replicas must agree on. It uses
 * only what 0.3.0 has, so {@link #main} gives the expected lines with the jars of a release.
 *
 * <p>A log is a gzip file of commands, each after its position (8 bytes) and its size (4 bytes).
 */
final class LogReplay implements ProgramListener {

    private static final int COMMANDS_OF_LINE = 20;

    private final CRC32C results = new CRC32C();
    private final CRC32C events = new CRC32C();
    private final Set<String> called = new TreeSet<>();
    private final VersionedStore store;
    private long steps;

    /** A version of a program that adds up its work. */
    private final class Measured implements KvProgram {
        private final KvProgram program;

        Measured(KvProgram program) {
            this.program = program;
        }

        @Override
        public String name() {
            return program.name();
        }

        @Override
        public int version() {
            return program.version();
        }

        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            called.add(name() + version());
            try {
                return program.run(context, arguments);
            } finally {
                steps += context.work().steps();
            }
        }

        @Override
        public void wake(ProgramContext context) {
            program.wake(context);
            steps += context.work().steps();
        }

        @Override
        public void onExpired(ProgramContext context, String table, List<Bytes> keys) {
            program.onExpired(context, table, keys);
        }
    }

    LogReplay() {
        MemoryKvStoreProvider stores = new MemoryKvStoreProvider();
        KvStoreContext context =
                new KvStoreContext(
                        Path.of("unused"), KvLimits.DEFAULT, false, Settings.defaults(stores));
        KvProgram[] programs =
                Programs.onClassPath().all().values().stream()
                        .filter(program -> Set.of("resp", "etcd").contains(program.name()))
                        .map(Measured::new)
                        .toArray(KvProgram[]::new);
        store = new VersionedStore(stores.open(context), KeptWindow.DEFAULT, Programs.of(programs));
        store.programs().listen("resp", this);
        store.programs().listen("etcd", this);
    }

    /** Reads a log from the standard input, and prints its lines. */
    public static void main(String[] arguments) throws IOException {
        new LogReplay().lines(System.in).forEach(System.out::println);
    }

    /** Describes the results, events, work and state after every few commands, and at the end. */
    List<String> lines(InputStream log) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(new GZIPInputStream(log).readAllBytes());
        KvStateMachine machine = new KvStateMachine(store);
        List<String> lines = new ArrayList<>();
        for (int count = 1; in.hasRemaining(); count++) {
            long position = in.getLong();
            byte[] command = new byte[in.getInt()];
            in.get(command);
            machine.apply(List.of(new Decision(position, 1, Bytes.wrap(command))))
                    .get(0)
                    .update(results);
            if (count % COMMANDS_OF_LINE == 0 || !in.hasRemaining()) {
                lines.add(line(position));
            }
        }
        return lines;
    }

    private String line(long position) {
        return "%d results=%08x events=%08x steps=%d state=%s called=%s"
                .formatted(
                        position,
                        results.getValue(),
                        events.getValue(),
                        steps,
                        store.digest().hash().toHex().substring(0, 16),
                        String.join(",", called));
    }

    @Override
    public void onEvents(long position, List<Bytes> emitted) {
        emitted.forEach(event -> event.update(events));
    }

    @Override
    public void onGap(long position) {
        throw new AssertionError("a replay has no gap");
    }
}
