package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.Providers;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.runtime.backup.SurvivingLogs;
import io.quorate.runtime.generation.Engines;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.node.Node;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/**
 * Writes the log of a cluster in the format of {@link LogReplay}. The cluster begins in the oldest
 * format of the state, and then starts once for each version of the programs.
 */
final class RecordedLog {

    private static final String PROVIDERS = "META-INF/services/" + KvProgram.class.getName();

    private RecordedLog() {}

    /** Stands in for the providers of all programs, to hide the newer versions from the nodes. */
    public static final class UpToVersion implements KvProgram {
        private static volatile List<KvProgram> offered = List.of();

        @Override
        public String name() {
            return "never-called";
        }

        @Override
        public List<KvProgram> earlierVersions() {
            return offered;
        }

        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            throw new AssertionError("it only provides the others");
        }
    }

    static void write(Path folder, Path log) throws IOException {
        Path config = PortableCluster.create(folder, "log");
        List<KvProgram> programs = LogReplay.programs();
        int newest = programs.stream().mapToInt(KvProgram::version).max().orElseThrow();
        Thread thread = Thread.currentThread();
        ClassLoader usual = thread.getContextClassLoader();
        thread.setContextClassLoader(withOwnProviders(usual, folder));
        try {
            NodeConfig node = null;
            for (int start = 0; start <= newest; start++) {
                int version = Math.max(1, start);
                UpToVersion.offered =
                        programs.stream().filter(program -> program.version() <= version).toList();
                try (PortableCluster cluster =
                        new PortableCluster(config, "kv.allow_downgrade=" + (start == 0))) {
                    RecordedLoad load = new RecordedLoad(cluster, folder, start);
                    load.run();
                    if (start == newest) {
                        load.runNewest();
                    }
                    node = cluster.node(1).config();
                    cluster.eventually("cluster", "digest");
                }
            }
            copy(node, log);
        } finally {
            thread.setContextClassLoader(usual);
        }
    }

    private static ClassLoader withOwnProviders(ClassLoader parent, Path folder)
            throws IOException {
        URL list =
                Files.writeString(folder.resolve("providers"), UpToVersion.class.getName())
                        .toUri()
                        .toURL();
        return new ClassLoader(parent) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                return name.equals(PROVIDERS)
                        ? Collections.enumeration(List.of(list))
                        : super.getResources(name);
            }
        };
    }

    private static void copy(NodeConfig node, Path log) throws IOException {
        try (DataOutputStream out =
                        new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(log)));
                SurvivingLogs logs =
                        new SurvivingLogs(
                                Node.GROUP,
                                Engines.onClassPath(node::engineSettings),
                                warning -> {
                                    throw new AssertionError(warning);
                                })) {
            logs.open(
                    Providers.storages().named(node.storage()), node.storageContext(node.engine()));
            assertThat(logs.survivors().snapshots()).as("snapshots, which cut the log").isEmpty();
            assertThat(logs.survivors().replay(new Copier(out))).as("damage").isEmpty();
        }
    }

    private static final class Copier implements StateMachine {
        private final DataOutputStream out;
        private long position;

        Copier(DataOutputStream out) {
            this.out = out;
        }

        @Override
        public long lastApplied() {
            return position;
        }

        @Override
        public List<Bytes> apply(List<Decision> decisions) {
            try {
                for (Decision decision : decisions) {
                    position = decision.position();
                    out.writeLong(position);
                    out.writeInt(decision.command().size());
                    decision.command().writeTo(out);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return Collections.nCopies(decisions.size(), Bytes.EMPTY);
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void restore(long at, InputStream in) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }
}
