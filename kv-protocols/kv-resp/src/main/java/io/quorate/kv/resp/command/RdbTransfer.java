package io.quorate.kv.resp.command;

import com.google.protobuf.ByteString;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.quorate.api.Bytes;
import io.quorate.kv.program.PinnedPrograms;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.access.AuditEvent;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.dump.RdbFile;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Text;
import java.io.IOException;
import java.io.OutputStream;
import java.util.UUID;

/**
 * Sends one client an RDB file, between two copies of a random mark, and then closes its connection. Each chunk is the
 * reply of a job of its own, and the next is accepted once the socket has taken it. A transfer that fails midway lacks
 * the second mark.
 *
 * <p>The node's sender calls the methods of {@link KvSink}; all others run on the client's event loop.
 */
final class RdbTransfer implements KvSink<ByteString> {

    private static final int COPIED_BYTES_MAX = 64 << 10;

    private final Client client;
    private final ClientAudit audit;
    private final String mark = newMark();
    private final ChannelFutureListener onClose = closed -> cancel();
    private volatile boolean hasRoom = true;
    private KvStream stream = KvStream.NOTHING;
    private Job unanswered = Job.deferred(this::awaitLeader).brief();
    private boolean hasBegun;

    RdbTransfer(Client client) {
        this.client = client;
        this.audit = client.audit();
    }

    /** 40 letters that no stored value can be made to contain. */
    private static String newMark() {
        return (UUID.randomUUID().toString() + UUID.randomUUID())
                .replace("-", "")
                .substring(0, 40);
    }

    Job firstJob() {
        return unanswered;
    }

    private void awaitLeader() {
        client.server().node().settledServingState().whenComplete((state, failure) -> client.execute(this::begin));
    }

    private void begin() {
        if (client.channel().isOpen()) {
            stream = client.server().node().export(RdbTransfer::write, this);
            client.channel().closeFuture().addListener(onClose);
        }
    }

    private void cancel() {
        stream.cancel();
    }

    private static void write(PinnedPrograms state, OutputStream out) throws IOException {
        RdbFile file = new RdbFile(state.timeMillis());
        while (!file.isComplete()) {
            for (Bytes bytes : state.read(RespProgram.NAME, file::nextPiece)) {
                for (int at = 0; at < bytes.size(); at += COPIED_BYTES_MAX) {
                    out.write(bytes.slice(at, Math.min(bytes.size(), at + COPIED_BYTES_MAX))
                            .toByteArray());
                }
            }
        }
    }

    @Override
    public boolean hasRoom() {
        return hasRoom;
    }

    @Override
    public void send(ByteString chunk) {
        hasRoom = false;
        client.execute(() -> deliver(Bytes.wrap(chunk.toByteArray())));
    }

    private void deliver(Bytes chunk) {
        if (!SyncCommands.mayCopy(client.identity().current())) {
            client.link().disconnect("its user has lost the right to copy all keys");
            return;
        }
        if (hasBegun) {
            unanswered.answer(chunk);
        } else {
            hasBegun = true;
            audit.onCopy(AuditEvent.Outcome.DONE);
            client.quit();
            unanswered.answer(Text.bytes("$EOF:" + mark + "\r\n").concat(chunk));
        }
        client.markActive();
        unanswered = Job.deferred(this::awaitSocket).brief();
        client.link().append(() -> unanswered);
    }

    private void awaitSocket() {
        client.channel().writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> {
            hasRoom = true;
            stream.wake();
        });
    }

    @Override
    public void end() {
        client.execute(() -> answer(Text.bytes(mark)));
    }

    @Override
    public void fail(KvFailure failure) {
        client.execute(() -> {
            client.channel().closeFuture().removeListener(onClose);
            if (hasBegun) {
                client.link().disconnect("its RDB file cannot be completed: " + failure.getMessage());
            } else {
                audit.onCopy(AuditEvent.Outcome.FAILED);
                answer(Reply.of(AsyncReply.errorOf(failure)));
            }
        });
    }

    private void answer(Bytes last) {
        unanswered.answer(last);
        client.link().advance();
    }
}
