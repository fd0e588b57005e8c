package io.quorate.kv.etcd;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.StateExport;
import io.quorate.kv.protocol.WriteObstacle;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A node that always serves, for the fakes that need only some of its methods. */
public interface PartialNode extends KvNode {

    @Override
    default KvService batchService() {
        return service();
    }

    @Override
    default CallLimits callLimits() {
        return CallLimits.DEFAULT;
    }

    @Override
    default long runningCall() {
        return 0;
    }

    @Override
    default long roundTripNanos() {
        return 0;
    }

    @Override
    default long epoch() {
        return status().getEpoch();
    }

    @Override
    default ServingState servingState() {
        return ServingState.SERVING;
    }

    @Override
    default CompletableFuture<ServingState> settledServingState() {
        return CompletableFuture.completedFuture(servingState());
    }

    @Override
    default CompletableFuture<Optional<WriteObstacle>> writeObstacle() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    default Runnable listen(String program, ProgramListener listener) {
        throw new UnsupportedOperationException("this node passes on no events");
    }

    @Override
    default CompletionStage<Bytes> queryLocally(ProgramCall call, QueryPool pool) {
        throw new UnsupportedOperationException("this node runs no local queries");
    }

    @Override
    default KvStream export(StateExport export, KvSink<ByteString> sink) {
        throw new UnsupportedOperationException("this node exports no state");
    }

    @Override
    default Path scratchFolder() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    @Override
    default Settings settings(KvFrontEndProvider provider) {
        return Settings.defaults(provider);
    }
}
