package io.quorate.mock;

import io.quorate.api.Capability;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineProvider;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.mock.core.MockCodec;
import io.quorate.mock.core.MockConfig;
import io.quorate.mock.core.MockCore;
import io.quorate.mock.core.MockMessage;
import io.quorate.runtime.host.EngineSpec;
import io.quorate.runtime.host.ReplicaEngine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Creates mock engines: each is a {@link MockCore}, run by Quorate's shared runtime. */
public final class MockEngineProvider implements EngineProvider {

    private static final String MODE = "mode";
    private static final String QUORUM_ACK = "quorum-ack";
    private static final String IMMEDIATE = "immediate";
    private static final String HEARTBEAT = "heartbeat_interval";
    private static final String ELECTION_MIN = "election_timeout_min";
    private static final String ELECTION_MAX = "election_timeout_max";
    private static final String BATCH_BYTES = "batch_bytes_max";

    private static final int TICKS_PER_HEARTBEAT = 5;
    private static final Duration TICK_MAX = Duration.ofMillis(20);

    @Override
    public String name() {
        return "mock";
    }

    @Override
    public String description() {
        return "for tests and comparisons; it lacks guarantees of the other engines";
    }

    @Override
    public Set<Capability> capabilities() {
        return EnumSet.of(Capability.REPLICATION, Capability.FAIL_OVER);
    }

    /**
     * Always 1, even if the mock's message format changes. Nodes compare the protocol version of the engine that their
     * cluster was created with, even after a switch to another engine. So raising it would break rolling upgrades of
     * clusters that started with the mock engine.
     */
    @Override
    public int protocolVersion() {
        return 1;
    }

    @Override
    public List<Setting> settings() {
        return List.of(
                Setting.choice(
                        MODE, "Whether a majority decides a command, or the first node alone.", QUORUM_ACK, IMMEDIATE),
                Setting.duration(
                        HEARTBEAT,
                        Duration.ofMillis(100),
                        Duration.ofMillis(5),
                        Duration.ofSeconds(10),
                        "How often a leader sends a heartbeat when it has nothing else to send."),
                Setting.duration(
                        ELECTION_MIN,
                        Duration.ofMillis(500),
                        Duration.ofMillis(25),
                        Duration.ofMinutes(1),
                        "The shortest wait for a leader before an election; at least" + " five heartbeats."),
                Setting.duration(
                        ELECTION_MAX,
                        Duration.ofMillis(1000),
                        Duration.ofMillis(26),
                        Duration.ofMinutes(2),
                        "The longest wait for a leader before an election."),
                Setting.size(BATCH_BYTES, 1 << 20, 1, 4 << 20, "How many bytes of commands one message has."));
    }

    @Override
    public List<SettingProblem> problems(Settings settings) {
        Duration electionMin = settings.duration(ELECTION_MIN);
        List<SettingProblem> problems = new ArrayList<>();
        if (electionMin.compareTo(settings.duration(HEARTBEAT).multipliedBy(5)) < 0) {
            problems.add(new SettingProblem(ELECTION_MIN, "must be at least five times " + HEARTBEAT));
        }
        if (settings.duration(ELECTION_MAX).compareTo(electionMin) <= 0) {
            problems.add(new SettingProblem(ELECTION_MAX, "must be more than " + ELECTION_MIN));
        }
        return problems;
    }

    @Override
    public ConsensusEngine create(EngineContext context) {
        Settings settings = context.settings();
        SettingProblem.refuse(problems(settings));
        if (!context.initialMembers().contains(context.self())) {
            throw new ConsensusError.Invalid("node " + context.self() + " is not among the members").asException();
        }
        int entryBytesMax = context.transport().payloadBytesMax() - MockCodec.OVERHEAD_BYTES_MAX;
        MockConfig config = new MockConfig(
                settings.text(MODE).equals(IMMEDIATE),
                settings.duration(HEARTBEAT),
                settings.duration(ELECTION_MIN),
                settings.duration(ELECTION_MAX),
                Math.min(settings.size(BATCH_BYTES), entryBytesMax));
        Duration tick = config.heartbeat().dividedBy(TICKS_PER_HEARTBEAT);
        EngineSpec<MockMessage> spec = new EngineSpec<>(
                name(),
                capabilities(),
                core -> new MockCore(core, config),
                new MockCodec(),
                MockCodec.OVERHEAD_BYTES_MAX,
                tick.compareTo(TICK_MAX) < 0 ? tick : TICK_MAX);
        return ReplicaEngine.withThreads(spec, context);
    }
}
