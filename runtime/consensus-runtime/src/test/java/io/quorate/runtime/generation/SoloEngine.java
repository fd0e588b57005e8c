package io.quorate.runtime.generation;

import io.quorate.api.Beginning;
import io.quorate.api.Bytes;
import io.quorate.api.Capability;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineListener;
import io.quorate.api.EngineProvider;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Setting;
import io.quorate.api.Settings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Leads from the start, and decides alone, whoever the other members are. */
final class SoloEngine implements ConsensusEngine {

    static final String QUORUM = "quorum";

    /** What an engine does before its start returns. */
    interface Start {
        void of(SoloEngine engine);
    }

    /** Makes engines of a name. */
    record Provider(String name, Start start) implements EngineProvider {
        @Override
        public String description() {
            return "decides alone";
        }

        @Override
        public List<Setting> settings() {
            return List.of(Setting.text(QUORUM, "majority", "the same on every node"));
        }

        @Override
        public Set<Capability> capabilities() {
            return Set.of(Capability.SNAPSHOT);
        }

        @Override
        public int protocolVersion() {
            return 1;
        }

        @Override
        public ConsensusEngine create(EngineContext context) {
            return new SoloEngine(this, context);
        }

        @Override
        public Beginning beginning(long position, Membership members, Settings settings) {
            return new Beginning(Bytes.utf8(settings.text(QUORUM)), List.of());
        }
    }

    private final Provider provider;
    private final EngineContext context;
    private long position;
    private volatile boolean closed;

    /** What a change of members gives, which this node itself has not seen decided. */
    private volatile @Nullable Membership others;

    /** Commands of an earlier leader, which only a read makes this engine apply. */
    private volatile List<Bytes> unapplied = List.of();

    private SoloEngine(Provider provider, EngineContext context) {
        this.provider = provider;
        this.context = context;
    }

    @Override
    public String name() {
        return provider.name();
    }

    @Override
    public Set<Capability> capabilities() {
        return provider.capabilities();
    }

    @Override
    public void start() {
        position = context.stateMachine().lastApplied();
        // As engines do that take messages.
        context.transport().listen(context.group(), (channel, envelope) -> {});
        provider.start().of(this);
    }

    @Override
    public synchronized CompletionStage<ProposalResult> propose(Bytes command) {
        if (closed) {
            return CompletableFuture.completedStage(new ProposalResult.Refused(new ConsensusError.Closed()));
        }
        position++;
        List<Bytes> results = context.stateMachine().apply(List.of(new Decision(position, 1, command)));
        return CompletableFuture.completedStage(new ProposalResult.Decided(position, 1, results.get(0)));
    }

    @Override
    public CompletionStage<ReadResult> read(ReadMode mode) {
        List<Bytes> earlier = unapplied;
        unapplied = List.of();
        earlier.forEach(this::propose);
        return CompletableFuture.completedStage(
                closed ? new ReadResult.Refused(new ConsensusError.Closed()) : ReadResult.Ready.at(position));
    }

    void inherit(Bytes... commands) {
        unapplied = List.of(commands);
    }

    /** Lets the other members decide the next change of members, ahead of this node. */
    void isBehindOthersWith(Membership members) {
        others = members;
    }

    /** Refuses a change as one that begins with another version, unless others decide it. */
    @Override
    public CompletionStage<Membership> changeMembership(MembershipChange change) {
        Membership decided = others;
        if (decided != null) {
            return CompletableFuture.completedStage(decided);
        }
        return CompletableFuture.failedStage(new ConsensusError.StaleMembership(
                        change.expectedVersion(), context.initialMembers().version())
                .asException());
    }

    @Override
    public CompletionStage<Void> transferLeadership(NodeId target) {
        return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<Long> snapshot() {
        return CompletableFuture.completedStage(0L);
    }

    @Override
    public synchronized EngineStatus status() {
        Membership ahead = others;
        return new EngineStatus(
                context.self(),
                name(),
                closed ? EngineStatus.Health.CLOSED : EngineStatus.Health.RUNNING,
                "leader",
                true,
                Optional.of(context.self()),
                1,
                position,
                position,
                0,
                ahead == null ? context.initialMembers() : ahead,
                ahead == null ? List.of() : List.of(new EngineStatus.Peer(NodeId.of(2), ahead.version(), 0)),
                Optional.empty());
    }

    @Override
    public String explain() {
        return "";
    }

    @Override
    public void addListener(EngineListener listener) {
        // It has nothing to tell.
    }

    @Override
    public void close() {
        closed = true;
    }

    void namePeers(Member... peers) {
        context.transport().updatePeers(List.of(peers));
    }

    boolean isClosed() {
        return closed;
    }
}
