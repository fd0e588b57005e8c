package io.quorate.testkit.sim;

import io.quorate.api.Bytes;
import io.quorate.api.Capability;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineListener;
import io.quorate.api.EngineStatus;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.support.ApplyCost;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * The engine as a {@link SimServer} sees it. Its proposals get operation numbers, as those of the simulated clients do,
 * so the oracle checks them too.
 */
record ServerEngine(ConsensusEngine engine, SimWorkload workload, ApplicationCheck application)
        implements ConsensusEngine, ApplyCost.Source {

    @Override
    public Optional<ApplyCost> applyCost() {
        return ApplyCost.of(engine);
    }

    @Override
    public CompletionStage<ProposalResult> propose(Bytes command) {
        return engine.propose(withHeader(command)).thenApply(this::ofApplication);
    }

    @Override
    public CompletionStage<List<ProposalResult>> proposeAll(List<Bytes> commands) {
        return engine.proposeAll(commands.stream().map(this::withHeader).toList())
                .thenApply(results -> results.stream().map(this::ofApplication).toList());
    }

    private Bytes withHeader(Bytes command) {
        return Oracle.command(workload.beginUnwatched(), 0).concat(command);
    }

    private ProposalResult ofApplication(ProposalResult result) {
        return result instanceof ProposalResult.Decided decided
                ? new ProposalResult.Decided(
                        decided.position(), decided.epoch(), application.resultAt(decided.position()))
                : result;
    }

    @Override
    public String name() {
        return engine.name();
    }

    @Override
    public Set<Capability> capabilities() {
        return engine.capabilities();
    }

    @Override
    public void start() {
        throw new IllegalStateException("the simulator has started the engine");
    }

    @Override
    public CompletionStage<ReadResult> read(ReadMode mode) {
        return engine.read(mode);
    }

    @Override
    public CompletionStage<Membership> changeMembership(MembershipChange change) {
        return engine.changeMembership(change);
    }

    @Override
    public CompletionStage<Void> transferLeadership(NodeId target) {
        return engine.transferLeadership(target);
    }

    @Override
    public CompletionStage<Long> snapshot() {
        return engine.snapshot();
    }

    @Override
    public EngineStatus status() {
        return engine.status();
    }

    @Override
    public String quorum() {
        return engine.quorum();
    }

    @Override
    public String explain() {
        return engine.explain();
    }

    @Override
    public void addListener(EngineListener listener) {
        engine.addListener(listener);
    }

    @Override
    public void close() {
        throw new IllegalStateException("the simulator closes the engine; use SimHost.restart");
    }
}
