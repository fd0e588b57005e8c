package io.quorate.bench.engine;

import com.google.common.io.Closer;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.bench.cluster.ChildJvm;
import io.quorate.bench.cluster.ReportedStatus;
import io.quorate.bench.frame.FrameClient;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Work;
import io.quorate.bench.throughput.Agreement;
import io.quorate.bench.throughput.LeaderFailure;
import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A replica in a child JVM. The first status request connects to it. */
final class RemoteReplica implements EngineNode {
    private final NodeId id;
    private final ChildJvm jvm;
    private final FrameClient client;

    RemoteReplica(ReplicaConfig config, Closer closer) throws IOException {
        int port = UnusedPorts.find(1).get(0);
        this.id = config.id();
        this.jvm = new ChildJvm(
                "node " + id,
                ChildJvm.java(ReplicaMain.class, ChildJvm.SHARED_MEMORY),
                List.of(Integer.toString(port), config.toJson()),
                config.path(".log"),
                closer);
        this.client = new FrameClient("node " + id, port);
    }

    @Override
    public NodeId id() {
        return id;
    }

    @Override
    public Optional<ChildJvm> process() {
        return Optional.of(jvm);
    }

    @Override
    public CompletableFuture<ReportedStatus> status() {
        return client.ask(ReplicaMain.STATUS, Bytes.EMPTY, ReportedStatus.class);
    }

    @Override
    public CompletableFuture<Work> allocations() {
        return client.ask(ReplicaMain.ALLOCATIONS, Bytes.EMPTY, Work.class);
    }

    @Override
    public CompletableFuture<Outcome> propose(Bytes command) {
        return client.send(ReplicaMain.PROPOSE, command);
    }

    @Override
    public CompletableFuture<Outcome> submit(Bytes command) {
        return client.send(ReplicaMain.SUBMIT, command);
    }

    @Override
    public CompletableFuture<Outcome> read() {
        return client.send(ReplicaMain.READ, Bytes.EMPTY);
    }

    @Override
    public CompletableFuture<Outcome> handOverToFirst() {
        return sendNow(ReplicaMain.HAND_OVER);
    }

    @Override
    public CompletableFuture<Agreement> compareStates(int failed) {
        return client.ask(ReplicaMain.COMPARE, Bytes.wrap(new byte[] {(byte) failed}), Agreement.class);
    }

    @Override
    public void fail(LeaderFailure failure) {
        if (failure == LeaderFailure.PROCESS) {
            kill();
        } else {
            sendNow(ReplicaMain.FALL_SILENT).join();
        }
    }

    private CompletableFuture<Outcome> sendNow(byte kind) {
        CompletableFuture<Outcome> outcome = client.send(kind, Bytes.EMPTY);
        client.flush();
        return outcome;
    }

    @Override
    public void flush() {
        client.flush();
    }
}
