package io.quorate.kv.etcd.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.admin.wire.Role;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.etcd.snapshot.SnapshotExport;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.v3.SnapshotResponse;
import io.quorate.kv.program.PinnedPrograms;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.access.AuditEvent;
import io.quorate.kv.v1.ErrorDetail;
import java.io.IOException;
import java.io.OutputStream;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Serves {@code Snapshot}: streams the store as etcd's file, as fast as the client reads it. */
final class SnapshotCall extends LongCall {

    private final KvNode node;
    private final CompletableFuture<Void> sent = new CompletableFuture<>();
    private volatile KvStream stream = KvStream.NOTHING;

    // The sender's thread only.
    private long remainingBytes;
    private boolean isRecorded;

    SnapshotCall(Call call, CallGuard guard, LongCalls calls, KvNode node) {
        super(call, guard, calls);
        this.node = node;
    }

    @Override
    public void onRequest(Message request) {
        admit(Rule.role(Role.ADMIN), request, true, this::start);
    }

    private void start() {
        stream = node.export(this::write, new Parts());
        // The client may have become ready before there was a stream to wake.
        stream.wake();
        sent.whenComplete((done, failure) -> stream.cancel());
        await(sent, done -> complete());
    }

    @Override
    public void onReady() {
        stream.wake();
    }

    private void write(PinnedPrograms state, OutputStream out) throws IOException {
        SnapshotExport snapshot = new SnapshotExport(state, access().control().users());
        if (snapshot.summary().isImporting()) {
            throw KvFailure.answer(
                    KvErrorCode.UNAVAILABLE, "an import is in progress; if it was interrupted, run it again", false);
        }
        record("revision " + snapshot.summary().revision(), null);
        snapshot.writeTo(out, bytes -> remainingBytes = bytes);
    }

    /** Like a backup, it is recorded before its first byte leaves. */
    private void record(String target, @Nullable Throwable failure) {
        if (!isRecorded) {
            isRecorded = true;
            guard().record(AuditEvent.Kind.ADMIN, target, OptionalLong.empty(), failure);
        }
    }

    /** No client compares these texts, so they give the node's own reason. */
    private static EtcdException errorOf(KvFailure failure) {
        ErrorDetail why = failure.detail();
        return EtcdException.ofServer(EtcdException.of(failure).code(), "no snapshot: " + why.getMessage());
    }

    private final class Parts implements KvSink<ByteString> {

        @Override
        public boolean hasRoom() {
            return isReady();
        }

        @Override
        public void send(ByteString part) {
            remainingBytes = Math.max(0, remainingBytes - part.size());
            reply(SnapshotResponse.newBuilder()
                    .setRemainingBytes(remainingBytes)
                    .setBlob(part)
                    .build());
        }

        @Override
        public void end() {
            sent.complete(null);
        }

        @Override
        public void fail(KvFailure failure) {
            record("", failure);
            sent.completeExceptionally(errorOf(failure));
        }
    }
}
