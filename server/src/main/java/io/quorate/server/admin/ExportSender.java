package io.quorate.server.admin;

import com.google.protobuf.ByteString;
import io.quorate.admin.service.OutgoingStream;
import io.quorate.admin.service.Transfers;
import io.quorate.api.ConsensusError;
import io.quorate.api.ReadMode;
import io.quorate.kv.protocol.StateExport;
import io.quorate.kv.state.HeldPrograms;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.group.KvGroup;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Sends a {@link StateExport} in chunks, straight from a pinned state. It needs no file. */
record ExportSender(KvGroup group, VersionedStore store, StateExport export) implements Transfers.Transfer<ByteString> {

    @Override
    public void sendTo(OutgoingStream<ByteString> stream) throws IOException, InterruptedException {
        awaitAcknowledged();
        try (HeldPrograms state = pin()) {
            OutputStream out = stream.chunks(chunk -> chunk);
            export.write(new GuardedPin(state, stream::isCancelled, group.node().disk()), out);
            out.flush();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void awaitAcknowledged() throws InterruptedException {
        try {
            group.database()
                    .readVersion(ReadMode.LINEARIZABLE)
                    .toCompletableFuture()
                    .get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known ? known : new CompletionException(e);
        }
    }

    private HeldPrograms pin() {
        return store.programs()
                .pin(group.node().config().kvLimits(), group.clocks().readMillis())
                .orElseThrow(
                        new ConsensusError.Invalid(
                                        "this node's kind of store cannot export its state: use 'quorate cluster backup'")
                                ::asException);
    }
}
