package io.quorate.testkit.sim;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.Decision;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.session.SubmittedCommands;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Compares the replicas of a {@link SimApplication} with a reference state machine, which applies the commands one at a
 * time and never restarts. Each decided command consists of a number that identifies the simulated client's operation,
 * followed by the application's command.
 */
final class ApplicationCheck {

    /** The snapshot of an application's state machine. */
    record Image(long position, Bytes bytes) {
        static final Image NONE = new Image(0, Bytes.EMPTY);

        long checksum() {
            CRC32C crc = new CRC32C();
            crc.update(bytes.asByteBuffer());
            return crc.getValue();
        }

        void writeTo(DataOutputStream out) throws IOException {
            out.writeLong(position);
            out.writeInt(bytes.size());
            bytes.writeTo(out);
        }

        static Image readFrom(DataInputStream in) throws IOException {
            return new Image(in.readLong(), Bytes.wrap(in.readNBytes(in.readInt())));
        }
    }

    /** @param stateChecksum 0 unless the application has canonical snapshots */
    private record Expected(Bytes result, long stateChecksum) {}

    private final World world;
    private final SimApplication application;
    private final StateMachine reference;
    private final SimRandom random;
    private final Map<Long, Expected> byPosition = new HashMap<>();

    ApplicationCheck(World world, SimApplication application) {
        this.world = world;
        this.application = application;
        this.reference = application.newMachine();
        this.random = world.random.split("application");
    }

    Bytes command(int operation) {
        long nowMillis = TimeUnit.NANOSECONDS.toMillis(world.timeline.now());
        return Oracle.command(operation, 0).concat(application.command(random, nowMillis));
    }

    /** The result of a command that some node has applied. */
    Bytes resultAt(long position) {
        return Objects.requireNonNull(byPosition.get(position)).result();
    }

    Optional<String> pendingGoal() {
        return application instanceof SimServer server ? server.pendingGoal() : Optional.empty();
    }

    /**
     * Creates the replica of the application that runs in {@code process}, and restores it from the node's durable
     * state.
     */
    Replica replica(SimProcess process, SimCluster cluster) {
        Optional<SimServer.Instance> server = application instanceof SimServer code
                ? Optional.of(code.boot(new SimHost(process, cluster)))
                : Optional.empty();
        Replica replica = new Replica(process.id(), server);
        replica.restore(process.durableState().application());
        return replica;
    }

    final class Replica {
        private final NodeId node;
        private final Optional<SimServer.Instance> server;
        private final StateMachine machine;

        /** The present state; null if no snapshot was taken since the last batch. */
        private @Nullable Image image;

        private Replica(NodeId node, Optional<SimServer.Instance> server) {
            this.node = node;
            this.server = server;
            this.machine = server.map(SimServer.Instance::machine).orElseGet(application::newMachine);
        }

        void onEngineStarted(ConsensusEngine engine, SimWorkload workload) {
            server.ifPresent(code -> code.start(new ServerEngine(engine, workload, ApplicationCheck.this)));
        }

        boolean isKnownToAll() {
            return server.map(SimServer.Instance::isKnownToAll).orElse(true);
        }

        boolean isOnDisk() {
            return application.isOnDisk();
        }

        /** The present state. Call it between batches. */
        Image image() {
            if (image == null) {
                image = imageOf(machine);
            }
            return image;
        }

        void restore(Image restored) {
            image = restored;
            try {
                if (restored.position() > 0) {
                    machine.restore(
                            restored.position(),
                            new ByteArrayInputStream(restored.bytes().toByteArray()));
                }
            } catch (IOException e) {
                world.fail("node " + node + " cannot restore its application", e);
            }
        }

        void apply(List<Decision> numbered) {
            image = null;
            List<Decision> decisions =
                    numbered.stream().map(ApplicationCheck::withoutNumber).toList();
            List<Bytes> results = new ArrayList<>(machine.apply(decisions));
            // Sessions end a batch once its results are large.
            while (!results.isEmpty()
                    && results.size() < decisions.size()
                    && machine.lastApplied() < decisions.getLast().position()) {
                results.addAll(machine.apply(decisions.subList(results.size(), decisions.size())));
            }
            for (int i = 0; i < decisions.size(); i++) {
                Decision decision = decisions.get(i);
                Expected expected = byPosition.computeIfAbsent(decision.position(), first -> expect(decision));
                require(isSameResult(expected.result(), results.get(i)), "result", decision);
                require(
                        i + 1 < decisions.size()
                                || !application.hasCanonicalSnapshots()
                                || expected.stateChecksum() == image().checksum(),
                        "state",
                        decision);
            }
        }

        private void require(boolean equal, String what, Decision decision) {
            if (!equal) {
                world.fail("the application is not deterministic: node "
                        + node
                        + " has another "
                        + what
                        + " at position "
                        + decision.position());
            }
        }
    }

    /** Each replica decides by itself which large results it has room for. */
    private static boolean isSameResult(Bytes expected, Bytes actual) {
        return expected.equals(actual)
                || SubmittedCommands.isResultWithheld(expected)
                || SubmittedCommands.isResultWithheld(actual);
    }

    private Expected expect(Decision decision) {
        Bytes result = reference.apply(List.of(decision)).get(0);
        application.decided(decision.command(), result).ifPresent(world::fail);
        return new Expected(
                result, application.hasCanonicalSnapshots() ? imageOf(reference).checksum() : 0);
    }

    private static Decision withoutNumber(Decision decision) {
        Bytes command = decision.command();
        return new Decision(decision.position(), decision.epoch(), command.slice(Integer.BYTES, command.size()));
    }

    private static Image imageOf(StateMachine machine) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StateSnapshot snapshot = machine.prepareSnapshot()) {
            snapshot.writeTo(out);
            return new Image(snapshot.position(), Bytes.wrap(out.toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
