package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.Providers;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.backup.SurvivingLogs;
import io.quorate.runtime.generation.Engines;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.node.Node;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/**
 * Writes the log of a cluster in the format of {@link LogReplay}. The cluster begins in the oldest format of the state,
 * and then starts again with the newest versions of the programs. The logs of earlier releases have the versions in
 * between.
 */
final class RecordedLog {

    private RecordedLog() {}

    static void write(Path folder, Path log) throws IOException {
        Path config = PortableCluster.create(folder, "log");
        try (PortableCluster cluster = new PortableCluster(config, "kv.allow_downgrade=true")) {
            new RecordedLoad(cluster, folder, 0).run();
            cluster.eventually("cluster", "digest");
        }
        NodeConfig node;
        try (PortableCluster cluster = new PortableCluster(config)) {
            RecordedLoad load = new RecordedLoad(cluster, folder, 1);
            load.run();
            load.runNewest();
            node = cluster.node(1).config();
            cluster.eventually("cluster", "digest");
        }
        copy(node, log);
    }

    private static void copy(NodeConfig node, Path log) throws IOException {
        try (DataOutputStream out = new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(log)));
                SurvivingLogs logs =
                        new SurvivingLogs(Node.GROUP, Engines.onClassPath(node::engineSettings), warning -> {
                            throw new AssertionError(warning);
                        })) {
            logs.open(Providers.storages().named(node.storage()), node.storageContext(node.engine()));
            assertThat(logs.survivors().snapshots())
                    .as("snapshots, which cut the log")
                    .isEmpty();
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
