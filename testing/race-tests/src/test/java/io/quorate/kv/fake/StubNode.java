package io.quorate.kv.fake;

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
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.StateExport;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.kv.v1.StatusReply;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;

/** Supports only the methods that a subclass overrides. */
public class StubNode implements KvNode {

    @Override
    public KvService service() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<KvFailure> refusal(KvCaller caller, Role needed, String what) {
        throw new UnsupportedOperationException();
    }

    @Override
    public KvLimits limits() {
        throw new UnsupportedOperationException();
    }

    @Override
    public StatusReply status() {
        throw new UnsupportedOperationException();
    }

    @Override
    public LongAdder calls() {
        throw new UnsupportedOperationException();
    }

    @Override
    public KvService batchService() {
        return service();
    }

    @Override
    public CallLimits callLimits() {
        return CallLimits.DEFAULT;
    }

    @Override
    public long runningCall() {
        return 0;
    }

    @Override
    public long roundTripNanos() {
        return 0;
    }

    @Override
    public long epoch() {
        return status().getEpoch();
    }

    @Override
    public ServingState servingState() {
        return ServingState.SERVING;
    }

    @Override
    public CompletableFuture<ServingState> settledServingState() {
        return CompletableFuture.completedFuture(servingState());
    }

    @Override
    public CompletableFuture<Optional<WriteObstacle>> writeObstacle() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public Runnable listen(String program, ProgramListener listener) {
        throw new UnsupportedOperationException("this node passes on no events");
    }

    @Override
    public CompletionStage<Bytes> queryLocally(ProgramCall call, QueryPool pool) {
        throw new UnsupportedOperationException("this node runs no local queries");
    }

    @Override
    public KvStream export(StateExport export, KvSink<ByteString> sink) {
        throw new UnsupportedOperationException("this node exports no state");
    }

    @Override
    public Path scratchFolder() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    @Override
    public Settings settings(KvFrontEndProvider provider) {
        return Settings.defaults(provider);
    }
}
