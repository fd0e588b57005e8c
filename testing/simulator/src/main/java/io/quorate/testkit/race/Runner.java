package io.quorate.testkit.race;

import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.Codec;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineLimits;
import io.quorate.api.Envelope;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.TypedStateMachine;
import io.quorate.runtime.host.BootTokens;
import io.quorate.runtime.host.ReplicaEngine;
import io.quorate.runtime.storage.WalStorage;
import io.quorate.runtime.storage.WalStorageProvider;
import io.quorate.testkit.sim.Computer;
import io.quorate.testkit.sim.ComputerProcess;
import io.quorate.testkit.sim.CrashMode;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A node of a {@link Race}. Each of its processes has the real host and the real log. */
final class Runner extends Computer {

    private static final ClusterId CLUSTER = new ClusterId("race");
    private static final Settings LOG = Settings.of(new WalStorageProvider(), Map.of("segment_bytes", "1MiB"));

    private final Race<?> race;
    private final Membership members;
    private int boots;
    private @Nullable Boot boot;

    Runner(Race<?> race, int number, Membership members) {
        super(race.fleet(), number - 1);
        this.race = race;
        this.members = members;
    }

    NodeId id() {
        return NodeId.of(index() + 1);
    }

    @Override
    public @Nullable ComputerProcess process() {
        return boot;
    }

    /** The engine; null while the node is down. */
    @Nullable
    ConsensusEngine engine() {
        return boot == null ? null : boot.engine;
    }

    void start() {
        boot = new Boot(++boots);
        boot.start();
    }

    void die() {
        if (boot != null) {
            boot.die(CrashMode.KEEP_ALL);
        }
    }

    /** The process runs on without a transport, so its peers only stop hearing from it. */
    void fallSilent() {
        if (boot != null) {
            boot.transport().close();
            boot.engine = null;
        }
    }

    private final class Boot extends ComputerProcess {
        private final UUID opening;
        private @Nullable ConsensusEngine engine;

        Boot(int number) {
            super(race.fleet(), Runner.this, number, members.members());
            this.opening = new UUID(index() + 1L, number);
        }

        void start() {
            boot(this::open);
        }

        private void open() {
            EngineContext context = new EngineContext(
                    CLUSTER,
                    0,
                    0,
                    id(),
                    members,
                    transport(),
                    openStorage(),
                    new Stateless(),
                    EngineLimits.DEFAULT,
                    race.entrant().settings(),
                    random().split("core").nextLong());
            ConsensusEngine created =
                    ReplicaEngine.onLanes(race.entrant().spec().apply(context), context, newLanes());
            created.start();
            transport().start();
            engine = created;
        }

        private Storage openStorage() {
            StorageContext context = new StorageContext(CLUSTER, id(), "race", Path.of(disk().description()), LOG);
            long syncNanos = race.course().syncNanos().get(index());
            return new TimedStorage(
                    WalStorage.open(disk(), context, Runnable::run, opening),
                    done -> race.fleet().after(syncNanos, () -> run(done)));
        }

        @Override
        public NodeId id() {
            return Runner.this.id();
        }

        @Override
        protected UUID bootToken() {
            return BootTokens.of(opening);
        }

        @Override
        protected Computer machineOf(Member peer) {
            return race.runner(peer.id().value());
        }

        @Override
        protected long connectsTo(Member peer) {
            return race.runner(peer.id().value()).boots;
        }

        @Override
        public boolean isStarted() {
            return !isDead();
        }

        @Override
        protected void onSend(Envelope envelope) {
            race.onSent(envelope.payload().size());
        }

        @Override
        protected boolean receive(Channel channel, Envelope envelope, UUID presented) {
            return !random().chance(race.course().loss()) && super.receive(channel, envelope, presented);
        }

        @Override
        public void stop() {
            die(CrashMode.KEEP_ALL);
        }

        @Override
        protected void onEnded(CrashMode mode) {
            goDown(mode);
            boot = null;
        }
    }

    /** Commands have no effect, and no result. */
    private static final class Stateless extends TypedStateMachine<byte[], Long> {
        Stateless() {
            super(Codec.of(bytes -> bytes, bytes -> bytes), Codec.LONG);
        }

        @Override
        protected Long execute(byte[] command) {
            return 0L;
        }

        @Override
        protected void save(DataOutputStream out) {}

        @Override
        protected void load(DataInputStream in) {}
    }
}
