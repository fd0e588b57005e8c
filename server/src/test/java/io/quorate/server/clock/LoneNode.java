package io.quorate.server.clock;

import io.quorate.api.Bytes;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvOperationCodec;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.SessionCall;
import io.quorate.kv.health.Concern;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.kv.FakeEngine;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.peer.Features;
import io.quorate.server.peer.NoTransport;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.thread.ManualScheduler;
import io.quorate.server.thread.Readers;
import io.quorate.server.thread.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** One boot of the only member of a cluster, in virtual time and with a clock that can be set. */
final class LoneNode extends FakeEngine implements Scheduler {
    private static final NodeId SELF = NodeId.of(1);

    final Clocks clocks;
    long clockErrorMillis;

    private final VersionedStore store;
    private final ManualScheduler timers;
    private final ReplicatedDatabase database;
    private final TimeCorrection correction;

    LoneNode(NodeConfig config, VersionedStore store, long trueMillis, long clockErrorMillis) {
        this.store = store;
        this.timers = new ManualScheduler(trueMillis);
        this.clockErrorMillis = clockErrorMillis;
        NoTransport transport = new NoTransport();
        Features features = Features.of(store.programs().available(), !config.allowsDowngrade());
        PeerDirectory peers = new PeerDirectory(SELF, features, transport, this);
        this.clocks = new Clocks(SELF, this, store, peers, this);
        this.database = new ReplicatedDatabase(
                this,
                store,
                config.kvLimits(),
                new Readers(Runnable::run),
                this,
                clocks::commandMillis,
                clocks::commandMillis,
                bytes -> Optional.empty());
        this.correction = new TimeCorrection(config, this, store, database, clocks, transport, this);
        clocks.start();
        correction.start();
    }

    void advance(long millis) {
        timers.advance(millis);
    }

    long trueMillis() {
        return timers.wallMillis();
    }

    long execute(KvCommand.Action action, Optional<SessionCall> session) {
        return database.execute(action, session).toCompletableFuture().join();
    }

    List<Concern> concerns() {
        StatusReply.Builder status = StatusReply.newBuilder();
        correction.addTo(status);
        return Concern.allOf(status.build());
    }

    @Override
    public CompletionStage<ProposalResult> propose(Bytes command) {
        long position = store.appliedPosition() + 1;
        KvOutcome outcome = store.apply(List.of(new PositionedCommand(position, KvCommandCodec.decode(command))))
                .get(0);
        return CompletableFuture.completedFuture(
                new ProposalResult.Decided(position, 1, KvOperationCodec.encode(outcome)));
    }

    @Override
    public EngineStatus status() {
        return new EngineStatus(
                SELF,
                name(),
                EngineStatus.Health.RUNNING,
                "leader",
                true,
                Optional.of(SELF),
                1,
                0,
                0,
                0,
                Membership.initial(List.of(Member.voter(SELF, "n1"))),
                List.of(),
                Optional.empty());
    }

    @Override
    public void after(long delayMillis, Runnable task) {
        timers.after(delayMillis, task);
    }

    @Override
    public void blocking(Runnable task) {
        timers.blocking(task);
    }

    @Override
    public long nanoTime() {
        return timers.nanoTime();
    }

    @Override
    public long wallMillis() {
        return trueMillis() + clockErrorMillis;
    }
}
