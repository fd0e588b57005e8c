package io.quorate.it;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.Settings;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.program.Programs;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import java.util.zip.GZIPInputStream;

/**
 * Applies a recorded log to an empty store, and describes all that replicas must agree on.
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

    /** The programs that come with the server, in all their versions. */
    private static List<KvProgram> programs() {
        return Programs.onClassPath().all().values().stream()
                .filter(program -> !(program instanceof TimeToLive))
                .toList();
    }

    /** The same program, which adds up its work. It provides no earlier versions. */
    private KvProgram measured(KvProgram program) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("earlierVersions")) {
                return List.of();
            }
            if (method.getName().equals("run")) {
                called.add(program.name() + program.version());
            }
            try {
                return method.invoke(program, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            } finally {
                if (Set.of("run", "wake").contains(method.getName())) {
                    steps += ((ProgramContext) arguments[0]).work().steps();
                }
            }
        };
        Class<?> type = program instanceof BatchProgram ? BatchProgram.class : KvProgram.class;
        return (KvProgram) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
    }

    LogReplay() {
        MemoryKvStoreProvider stores = new MemoryKvStoreProvider();
        KvStoreContext context =
                new KvStoreContext(Path.of("unused"), KvLimits.DEFAULT, false, Settings.defaults(stores));
        KvProgram[] programs = programs().stream().map(this::measured).toArray(KvProgram[]::new);
        store = new VersionedStore(stores.open(context), KeptWindow.DEFAULT, Programs.of(programs));
        store.programs().listen("resp", this);
        store.programs().listen("etcd", this);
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
