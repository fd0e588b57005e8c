package io.quorate.kv.resp;

import com.google.protobuf.ByteString;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.StateExport;
import io.quorate.kv.state.HeldPrograms;
import java.io.IOException;
import java.io.UncheckedIOException;

/** An export that is written at once, and sent when a test says so. */
final class FakeExport implements KvStream {

    static final int CHUNK_BYTES = 32;

    final KvSink<ByteString> sink;
    final ByteString file;
    int sentBytes;
    boolean isCancelled;
    private boolean isAwake = true;

    FakeExport(FakeNode node, StateExport export, KvSink<ByteString> sink) {
        this.sink = sink;
        ByteString.Output out = ByteString.newOutput();
        try (HeldPrograms state =
                node.store.programs().pin(node.limits(), node.nowMillis).orElseThrow()) {
            export.write(state, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.file = out.toByteString();
    }

    /** Sends a chunk if the sink has asked for one. The end follows the last chunk at once. */
    void sendChunk() {
        if (isAwake && sink.hasRoom() && !isCancelled && sentBytes < file.size()) {
            int from = sentBytes;
            isAwake = false;
            sentBytes = Math.min(file.size(), from + CHUNK_BYTES);
            sink.send(file.substring(from, sentBytes));
            if (sentBytes == file.size()) {
                sink.end();
            }
        }
    }

    @Override
    public void wake() {
        isAwake = true;
    }

    @Override
    public void cancel() {
        isCancelled = true;
    }
}
