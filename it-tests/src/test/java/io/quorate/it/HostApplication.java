package io.quorate.it;

import io.grpc.ManagedChannel;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.StateMachine;
import io.quorate.api.SubmitLimits;
import io.quorate.it.RecordedApplication.Notes;
import io.quorate.kv.KvStore;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.protocol.KvTls;
import io.quorate.micrometer.ReplicaMetrics;
import io.quorate.process.UnusedPorts;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An application for {@link LibraryVersionsIT}. It uses the parts that its arguments name, closes each, and prints
 * whether it works or is refused. Its folder has the certificates.
 */
final class HostApplication {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final TlsFixture TLS = new TlsFixture(Path.of("."));

    private final Path folder = Files.createTempDirectory(Path.of("."), "data");
    private final OpenParts parts = new OpenParts();

    private HostApplication() throws IOException {}

    public static void main(String[] names) throws IOException {
        for (String name : names) {
            HostApplication application = new HostApplication();
            try {
                application.use(name);
                application.parts.close();
                System.out.println(name + " works");
            } catch (ConsensusException e) {
                System.out.println(name + " is refused: " + e.getMessage());
            }
        }
    }

    private void use(String name) throws IOException {
        switch (name) {
            case "grpc" -> replicate("raft", "grpc", "zstd");
            case "thrift" -> replicate("paxos", "thrift", "zstd");
            case "uncompressed-thrift" -> replicate("raft", "thrift", "none");
            case "admin" -> administer();
            case "metrics" -> measure();
            case "s3" -> backUp();
            case "sqlite" -> store();
            case "grpc-client" -> call("grpc");
            case "thrift-client" -> call("thrift");
            default -> throw new IllegalArgumentException(name);
        }
    }

    /** Two replicas, so that each command crosses the network. */
    private void replicate(String engine, String transport, String compression) throws IOException {
        List<Member> members = Member.voters(freeAddress(), freeAddress());
        Notes notes = new Notes();
        Map<String, String> settings = TLS.settings();
        settings.put("compression", compression);
        Replica first = parts.add(builder(1, members, notes)
                .engine(engine)
                .transport(transport, settings)
                .start());
        parts.add(builder(2, members, new Notes())
                .engine(engine)
                .transport(transport, settings)
                .start());
        String note = "long enough to be compressed".repeat(1_000);
        expect(first.typed(notes).submit(note).toCompletableFuture().join(), note);
    }

    private void store() throws IOException {
        DiskLetters.InSqlite letters = parts.add(new DiskLetters.InSqlite(folder.resolve("database")));
        Replica replica = parts.add(builder(1, Member.voters(freeAddress()), letters)
                .engine("raft")
                .transport("inmemory")
                .start());
        expect(replica.typed(letters).submit("stored").toCompletableFuture().join(), "stored");
        expect(
                "at "
                        + replica.admin()
                                .snapshot()
                                .thenApply(position -> position > 1)
                                .toCompletableFuture()
                                .join(),
                "true");
    }

    private void administer() throws IOException {
        String port = freeAddress();
        String page = freeAddress();
        Map<String, String> settings = TLS.settings();
        settings.put("http_listen", page);
        try (Replica replica = sole().admin(port, settings).start()) {
            submitTo(replica);
            ManagedChannel channel = TLS.connect(port);
            expect(TlsFixture.status(channel).toString(), "raft");
            channel.shutdownNow();
            try (InputStream in =
                    URI.create("http://" + page + "/cluster").toURL().openStream()) {
                expect(new String(in.readAllBytes(), StandardCharsets.UTF_8), "\"raft\"");
            }
        }
        // Only a replica that has closed entirely leaves its folder unlocked.
        parts.add(sole().start());
    }

    private void measure() throws IOException {
        Replica replica = parts.add(sole().start());
        submitTo(replica);
        MeterRegistry registry = new SimpleMeterRegistry();
        try (ReplicaMetrics metrics = new ReplicaMetrics(replica)) {
            metrics.bindTo(registry);
            expect("voters: " + registry.get("quorate.voters").gauge().value(), "voters: 1.0");
        }
        expect(registry.getMeters().toString(), "[]");
    }

    private void backUp() throws IOException {
        Map<String, String> settings = new HashMap<>();
        for (String line : Files.readAllLines(Path.of("backups.txt"))) {
            String[] setting = line.split("=", 2);
            settings.put(setting[0], setting[1]);
        }
        Replica replica = parts.add(sole().backups(settings).start());
        submitTo(replica);
        Polling.await(
                "a snapshot in the store",
                () -> replica.admin()
                        .backupStatus()
                        .orElseThrow()
                        .snapshotTime()
                        .isPresent());
    }

    private void call(String protocol) throws IOException {
        List<String> server = List.of(Files.readString(Path.of(protocol + "-server.txt")));
        KvClientConfig config =
                new KvClientConfig(server, PATIENCE, true).over(protocol).secured(KvTls.trusting(TLS.trust()));
        KvClient client = parts.add(KvClient.create(config));
        Bytes key = Bytes.utf8(folder.toString());
        client.now().put(KvStore.DEFAULT_COLUMN_FAMILY, key, key);
        expect(
                client.now()
                        .get(KvStore.DEFAULT_COLUMN_FAMILY, key, ReadMode.LINEARIZABLE)
                        .orElseThrow()
                        .toString(),
                key.toString());
    }

    private ReplicaBuilder sole() throws IOException {
        return builder(1, Member.voters("sole:1"), new Notes()).engine("raft").transport("inmemory");
    }

    private ReplicaBuilder builder(int id, List<Member> members, StateMachine state) {
        return Replica.builder(NodeId.of(id), members, folder.resolve("node-" + id), state)
                .limits(SubmitLimits.DEFAULT.withTimeout(PATIENCE));
    }

    private static void submitTo(Replica replica) {
        replica.submit(new Notes().encodeCommand("note")).toCompletableFuture().join();
    }

    private static String freeAddress() throws IOException {
        return "127.0.0.1:" + UnusedPorts.find(1).get(0);
    }

    private static void expect(String found, String part) {
        if (!found.contains(part)) {
            throw new AssertionError("no " + part + " in " + found);
        }
    }
}
