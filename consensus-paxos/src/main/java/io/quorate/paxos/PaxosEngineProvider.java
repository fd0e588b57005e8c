package io.quorate.paxos;

import io.quorate.api.Beginning;
import io.quorate.api.Bytes;
import io.quorate.api.Capability;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineProvider;
import io.quorate.api.LogFormat;
import io.quorate.api.Membership;
import io.quorate.api.RecordSummary;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.paxos.core.NewGroup;
import io.quorate.paxos.core.PaxosConfig;
import io.quorate.paxos.core.PaxosCore;
import io.quorate.paxos.core.PaxosLogFormat;
import io.quorate.paxos.core.PaxosMessage;
import io.quorate.paxos.core.RecordText;
import io.quorate.paxos.v1.PaxosEnvelope;
import io.quorate.runtime.core.LeaseSettings;
import io.quorate.runtime.host.EngineSpec;
import io.quorate.runtime.host.ReplicaEngine;
import io.quorate.support.library.Library;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Creates Multi-Paxos engines. */
public final class PaxosEngineProvider implements EngineProvider {

    private static final int COMMAND_OVERHEAD_BYTES = 1_024;

    @Override
    public String name() {
        return "paxos";
    }

    @Override
    public String description() {
        return "the Multi-Paxos protocol: slots are decided in any order, by flexible quorums";
    }

    @Override
    public Set<Capability> capabilities() {
        return EnumSet.of(
                Capability.REPLICATION,
                Capability.FAIL_OVER,
                Capability.DURABLE_DECISIONS,
                Capability.LEASE_READ,
                Capability.QUORUM_READ,
                Capability.FLEXIBLE_QUORUM,
                Capability.LEARNERS,
                Capability.MEMBERSHIP_CHANGE,
                Capability.ARBITRARY_MEMBERSHIP_CHANGE,
                Capability.LEADERSHIP_TRANSFER,
                Capability.SNAPSHOT,
                Capability.OUT_OF_ORDER_DECISION);
    }

    private Set<Capability> capabilities(Settings settings) {
        Set<Capability> offered = EnumSet.copyOf(capabilities());
        if (!LeaseSettings.areOn(settings)) {
            offered.remove(Capability.LEASE_READ);
        }
        return offered;
    }

    @Override
    public int protocolVersion() {
        return PaxosCodec.VERSION;
    }

    @Override
    public List<Setting> settings() {
        return PaxosSettings.all();
    }

    @Override
    public List<SettingProblem> problems(Settings settings) {
        return PaxosSettings.problems(settings);
    }

    @Override
    public List<SettingProblem> problems(Settings settings, Membership members) {
        return Library.protobufProblem(name(), members, () -> PaxosEnvelope.getDefaultInstance())
                .map(List::of)
                .orElseGet(() -> PaxosSettings.problems(settings, members));
    }

    @Override
    public ConsensusEngine create(EngineContext context) {
        return ReplicaEngine.withThreads(spec(context), context);
    }

    EngineSpec<PaxosMessage> spec(EngineContext context) {
        PaxosConfig config =
                PaxosSettings.config(context.settings(), context.transport().payloadBytesMax());
        if (!context.initialMembers().contains(context.self())) {
            throw new ConsensusError.Invalid("node " + context.self() + " is not among the members").asException();
        }
        SettingProblem.refuse(problems(context.settings(), context.initialMembers()));
        return new EngineSpec<>(
                name(),
                capabilities(context.settings()),
                core -> new PaxosCore(core, config.withRecordsUpTo(core.recordBytesMax())),
                new PaxosCodec(),
                COMMAND_OVERHEAD_BYTES,
                PaxosSettings.tick(context.settings()));
    }

    @Override
    public Beginning beginning(long position, Membership members, Settings settings) {
        SettingProblem.refuse(problems(settings, members));
        PaxosConfig config = PaxosSettings.config(settings, Integer.MAX_VALUE);
        return NewGroup.behind(position, members, config.quorum());
    }

    @Override
    public Set<String> groupSettings() {
        return Set.of(PaxosSettings.QUORUM);
    }

    @Override
    public RecordSummary describe(Bytes record) {
        return RecordText.of(record);
    }

    @Override
    public Optional<LogFormat> logFormat() {
        return Optional.of(new PaxosLogFormat());
    }
}
