package io.quorate.shaded;

import com.google.protobuf.Int64Value;
import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedStateMachine;
import io.quorate.process.UnusedPorts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * An application whose commands are its own Protobuf messages. Its arguments are groups such as
 * {@code raft-grpc-3-tls-admin}; it runs each in turn, and prints a line with the outcome. A group with an admin port
 * runs until the input ends.
 */
final class Application {

    static final String WAITING = "waits at its admin port";

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final String engine;
    private final String transport;
    private final int size;
    private final boolean hasTls;
    private final boolean hasAdmin;
    private final Path folder;
    private final List<Replica> replicas = new ArrayList<>();

    private Application(String group) {
        String[] parts = group.split("-", -1);
        engine = parts[0];
        transport = parts[1];
        size = Integer.parseInt(parts[2]);
        hasTls = group.contains("-tls");
        hasAdmin = group.contains("-admin");
        folder = Path.of(group);
    }

    public static void main(String[] groups) throws Exception {
        for (String group : groups) {
            System.out.println(group + ": " + new Application(group).run());
        }
    }

    private String run() throws Exception {
        try {
            start();
        } catch (ConsensusException e) {
            return (Files.exists(folder) ? "refused late: " : "refused: ") + e.getMessage();
        }
        add(40);
        if (size > 1) {
            // The others then lose their connections, and log that.
            replicas.remove(0).close();
        }
        long sum = add(2);
        if (hasAdmin) {
            System.out.println(WAITING);
            System.in.readAllBytes();
        }
        replicas.forEach(Replica::close);
        return "the sum is " + sum;
    }

    private void start() throws IOException {
        List<Member> members = Member.voters(
                UnusedPorts.find(size).stream().map(port -> "localhost:" + port).toArray(String[]::new));
        for (Member member : members) {
            NodeId id = member.id();
            ReplicaBuilder builder = Replica.builder(id, members, folder.resolve("node-" + id), new Sum())
                    .engine(engine)
                    .transport(transport, settings(id))
                    .limits(SubmitLimits.DEFAULT.withTimeout(PATIENCE));
            if (hasAdmin && id.value() == size) {
                builder.admin(
                        "127.0.0.1:" + Integer.getInteger("admin.port"),
                        Map.of("http_listen", "127.0.0.1:" + Integer.getInteger("page.port")));
            }
            replicas.add(builder.start());
        }
    }

    private Map<String, String> settings(NodeId node) {
        return hasTls
                ? Map.of(
                        "tls_certificate",
                        "node-" + node + ".crt",
                        "tls_key",
                        "node-" + node + ".key",
                        "tls_trust",
                        "trust.crt",
                        "compression",
                        "zstd")
                : Map.of();
    }

    private long add(long number) {
        Sum codecs = new Sum();
        Bytes command = codecs.encodeCommand(Int64Value.of(number));
        return codecs.decodeResult(
                replicas.get(0).submit(command).toCompletableFuture().join());
    }

    private static final class Sum extends TypedStateMachine<Int64Value, Long> {
        private long sum;

        Sum() {
            super(Codec.of(Int64Value::toByteArray, Int64Value::parseFrom), Codec.LONG);
        }

        @Override
        protected Long execute(Int64Value command) {
            sum += command.getValue();
            return sum;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeLong(sum);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            sum = in.readLong();
        }
    }
}
