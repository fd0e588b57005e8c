package io.quorate.kv.etcd.relay;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.etcd.service.Call;
import io.quorate.kv.etcd.service.CallListener;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.ReplySpace;
import io.quorate.kv.etcd.store.SpooledList;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.ResponseHeader;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.namespace.Tunnel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A client's call that a replica at another node serves. The client may send a request when that replica asks for one,
 * and the tunnel has room. A reply is collected whole, with its long lists in this node's spool, and the next is taken
 * when the client has read it.
 */
final class RelayedCall extends CallEnd {

    private final EtcdMethod method;
    private final Message replyType;
    private final LongConsumer onRevision;
    private final Call call;
    private final ReplySpace spool;

    /** How many more requests the replica has asked for. */
    private long credits;

    private boolean awaitsRequest;
    private boolean mayWrite = true;

    // The reply that is arriving.
    private ByteString pieces = ByteString.EMPTY;
    private @Nullable SpooledReply spooled;
    private @Nullable SpooledList list;
    private boolean isWritingSpool;

    private boolean hasReplied;

    RelayedCall(
            Tunnel tunnel,
            Executor loop,
            BufferLimit buffers,
            ReplySpace spool,
            EtcdMethod method,
            Message replyType,
            LongConsumer onRevision,
            Call call) {
        super(tunnel, loop, buffers);
        this.spool = spool;
        this.method = method;
        this.replyType = replyType;
        this.onRevision = onRevision;
        this.call = call;
    }

    CallListener open() {
        long millis = call.timeLeft().map(time -> Math.max(1, time.toMillis())).orElse(0L);
        start();
        transmit(new CallFrame(CallFrame.Kind.OPEN, call.requiresLeader(), millis, Bytes.utf8(method.name())));
        return new Client();
    }

    private final class Client implements CallListener {
        @Override
        public void onRequest(Message request) {
            later(() -> forward(request));
        }

        @Override
        public void onLastRequest() {
            later(() -> transmit(CallFrame.of(CallFrame.Kind.LAST_REQUEST, 0)));
        }

        @Override
        public void onReady() {
            later(RelayedCall.this::handleInbox);
        }

        @Override
        public void onEnd() {
            later(RelayedCall.this::end);
        }
    }

    private void forward(Message request) {
        mayWrite =
                !(request instanceof RangeRequest || (request instanceof TxnRequest txn && EtcdStore.isReadOnly(txn)));
        transmit(CallFrame.of(CallFrame.Kind.REQUEST, Bytes.wrap(request.toByteArray())));
        awaitsRequest = false;
        onRoom();
    }

    @Override
    void onRoom() {
        if (credits > 0 && !awaitsRequest && canSend()) {
            credits--;
            awaitsRequest = true;
            call.request(1);
        }
    }

    @Override
    boolean takesFrames() {
        return !isWritingSpool && (!method.sendsManyReplies() || !hasReplied || call.isReady());
    }

    @Override
    void onFrame(CallFrame frame) throws IOException {
        switch (frame.kind()) {
            case CREDIT -> {
                credits += frame.number();
                onRoom();
            }
            case LIST -> {
                spooled = spooled == null ? spool.openReply() : spooled;
                list = spooled.newList((int) frame.number());
            }
            case ITEMS -> addItems(frame);
            case REPLY -> addPiece(frame);
            case END -> succeed();
            case FAIL -> fail(frame.error());
            default -> throw frame.unexpected();
        }
    }

    private void addItems(CallFrame frame) {
        SpooledList open = list;
        if (open == null || spooled == null) {
            throw frame.unexpected();
        }
        isWritingSpool = true;
        CompletableFuture.runAsync(() -> write(open, frame.body()), spooled.thread())
                .whenCompleteAsync(
                        (written, failure) -> {
                            isWritingSpool = false;
                            if (failure == null) {
                                handleInbox();
                            } else {
                                failForLackOf("no room on disk for the reply (etcd.spool_bytes_max)");
                            }
                        },
                        this::later);
    }

    private static void write(SpooledList list, Bytes piece) {
        try {
            list.addEncoded(piece);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void addPiece(CallFrame frame) throws IOException {
        int heldBytes = pieces.size();
        pieces = pieces.concat(UnsafeByteOperations.unsafeWrap(frame.body().asByteBuffer()));
        memory.markProgress();
        if (frame.flag()) {
            memory.add(-heldBytes);
        }
        if (!(frame.flag() ? deliver() : memory.tryAdd(frame.body().size()))) {
            failForLackOf("no memory for the reply (server.buffer_bytes_max)");
        }
    }

    private boolean deliver() throws IOException {
        Message reply = replyType.getParserForType().parseFrom(pieces);
        FieldDescriptor header = reply.getDescriptorForType().findFieldByName("header");
        if (header != null) {
            onRevision.accept(((ResponseHeader) reply.getField(header)).getRevision());
        }
        SpooledReply lists = spooled;
        pieces = ByteString.EMPTY;
        spooled = null;
        list = null;
        hasReplied = true;
        if (!(lists == null ? call.send(reply) : call.send(reply, lists))) {
            return false;
        }
        // The only reply settles the call, even if the tunnel breaks next.
        if (!method.sendsManyReplies()) {
            succeed();
        }
        return true;
    }

    private void failForLackOf(String room) {
        fail(method.sendsManyReplies() ? EtcdException.tooManyUnreadReplies() : EtcdException.noRoom(room, mayWrite));
    }

    @Override
    void onStalled() {
        fail(
                method.sendsManyReplies()
                        ? EtcdException.tooManyUnreadReplies()
                        : EtcdException.timedOut().withUnknownOutcome());
    }

    @Override
    void onLost(KvFailure failure) {
        fail(errorOf(failure));
    }

    private EtcdException errorOf(KvFailure failure) {
        if (failure.detail().getOutcomeUnknown()) {
            return EtcdException.timedOut().withUnknownOutcome();
        }
        // At a namespace's own port, the caller knows the name, and should wait for the namespace.
        if (failure.detail().getCode().equals(KvErrorCode.UNAUTHENTICATED)
                && call.caller().namespace().isEmpty()) {
            return method.isLogin() ? EtcdException.wrongPassword() : EtcdException.unknown(call.caller());
        }
        if (failure.detail().getCode().equals(KvErrorCode.OVERLOADED)) {
            return EtcdException.tooManyRequests();
        }
        return call.requiresLeader() && method.waits() ? EtcdException.noLeader() : EtcdException.notBegun();
    }

    private void succeed() {
        end();
        call.complete();
    }

    private void fail(EtcdException error) {
        end();
        call.fail(error);
    }

    @Override
    void onEnded() {
        pieces = ByteString.EMPTY;
        if (spooled != null) {
            spooled.close();
        }
    }
}
