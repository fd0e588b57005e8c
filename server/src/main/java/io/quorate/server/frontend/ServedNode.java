package io.quorate.server.frontend;

import com.google.protobuf.ByteString;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.kv.KvLimits;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.StateExport;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.meter.RequestMeter;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.server.access.Gate;
import io.quorate.server.admin.Backups;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.group.KvGroup;
import io.quorate.support.ApplyCost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;

/** This node as one of its front ends sees it. */
record ServedNode(
        String protocol,
        CallPaths.CallPath path,
        NativeMetering metering,
        Gate gate,
        HealthReports health,
        NodeConfig config,
        KvGroup group,
        Backups backups,
        NamespaceRouter router,
        LongAdder calls)
        implements KvNode, AccessControl.Source, RequestMeter.Source, NamespaceRouter.Source {

    @Override
    public KvService service() {
        return metering.ofFrontEnd(protocol, path.forwarding());
    }

    @Override
    public KvService batchService() {
        return metering.ofFrontEnd(protocol, path.merging());
    }

    @Override
    public RequestMeter requestMeter() {
        return metering.meters().of(protocol);
    }

    @Override
    public AccessControl accessControl() {
        return gate.access();
    }

    @Override
    public Optional<KvFailure> refusal(KvCaller caller, Role needed, String what) {
        return gate.refusal(caller, needed, what);
    }

    @Override
    public StatusReply status() {
        // join() does not block: a status request without a digest completes synchronously.
        return path.forwarding()
                .call(KvMethod.STATUS, StatusRequest.getDefaultInstance())
                .toCompletableFuture()
                .join();
    }

    @Override
    public long epoch() {
        return group.engine().status().epoch();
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
        return group.listen(program, listener);
    }

    /** A node that keeps everything in memory has no folder of its own. */
    @Override
    public Path scratchFolder() {
        Path own = config.dataDirectory();
        return Files.isDirectory(own) ? own : Path.of(System.getProperty("java.io.tmpdir"));
    }

    @Override
    public KvLimits limits() {
        return config.kvLimits();
    }

    @Override
    public CallLimits callLimits() {
        return config.callLimits();
    }

    @Override
    public long runningCall() {
        return group.runningCall();
    }

    @Override
    public long roundTripNanos() {
        return ApplyCost.of(group.engine()).map(ApplyCost::roundTripNanos).orElse(0L);
    }

    @Override
    public CompletionStage<Bytes> queryLocally(ProgramCall call, QueryPool pool) {
        return group.queryLocally(call, pool);
    }

    @Override
    public KvStream export(StateExport export, KvSink<ByteString> sink) {
        return backups.export(export, sink);
    }

    @Override
    public Settings settings(KvFrontEndProvider provider) {
        return ClientProtocols.settings(provider, config.values());
    }
}
