package io.quorate.server.frontend;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.kv.KvLimits;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvRole;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.kv.state.ProgramState;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.server.access.Gate;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.ReplicatedDatabase;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;

/** This node as one of its front ends sees it. */
record ServedNode(
        String protocol,
        KvService service,
        Gate gate,
        HealthReports health,
        NodeConfig config,
        ReplicatedDatabase database,
        ProgramState programs,
        LongAdder calls)
        implements KvNode {

    /**
     * Converts the exceptions of local queries to errors for clients. These errors never name a
     * leader, so the lookup of the leader's address is a stub.
     */
    private static final Failures FAILURES = new Failures(member -> "");

    @Override
    public Optional<KvFailure> refusal(KvCaller caller, KvRole needed, String what) {
        return gate.refusal(caller, needed, what);
    }

    @Override
    public StatusReply status() {
        // join() does not block: a status request without a digest completes synchronously.
        return service.call(KvMethod.STATUS, StatusRequest.getDefaultInstance())
                .toCompletableFuture()
                .join();
    }

    @Override
    public ServingState servingState() {
        return health.state();
    }

    @Override
    public CompletableFuture<Optional<WriteObstacle>> writeObstacle() {
        return health.writeObstacle(protocol);
    }

    @Override
    public CompletableFuture<ServingState> settledServingState() {
        return health.settledState();
    }

    @Override
    public Runnable listen(String program, ProgramListener listener) {
        return programs.listen(program, listener);
    }

    @Override
    public KvLimits limits() {
        return config.kvLimits();
    }

    @Override
    public CompletionStage<Bytes> queryLocally(ProgramCall call, QueryPool pool) {
        return database.queryLocally(call, pool == QueryPool.WATCHES)
                .exceptionallyCompose(
                        failure -> CompletableFuture.failedStage(FAILURES.of(failure)));
    }

    @Override
    public Settings settings(KvFrontEndProvider provider) {
        return ClientProtocols.settings(provider, config.values());
    }
}
