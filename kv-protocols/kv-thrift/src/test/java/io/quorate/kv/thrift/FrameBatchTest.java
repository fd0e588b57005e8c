package io.quorate.kv.thrift;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import org.apache.thrift.transport.TMemoryBuffer;
import org.apache.thrift.transport.TTransportException;
import org.junit.jupiter.api.Test;

class FrameBatchTest {

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final FrameBatch batch = new FrameBatch(channel);

    private void add(int bytes) throws TTransportException {
        TMemoryBuffer frame = new TMemoryBuffer(bytes);
        frame.write(new byte[bytes], 0, bytes);
        batch.add(frame);
    }

    /** The limits of a connection count what is written. */
    @Test
    void smallFrameHoldsLittleMemory() throws TTransportException {
        add(50);
        batch.flush();
        ByteBuf written = channel.readOutbound();
        assertThat(written.readableBytes()).isEqualTo(54);
        assertThat(written.capacity()).isLessThan(1_000);
        written.release();
    }

    @Test
    void smallFramesShareBuffers() throws TTransportException {
        for (int i = 0; i < 100; i++) {
            add(1_000);
        }
        batch.flush();
        int bytes = 0;
        int buffers = 0;
        for (ByteBuf written = channel.readOutbound(); written != null; written = channel.readOutbound()) {
            assertThat(written.capacity()).isLessThanOrEqualTo(32 << 10);
            bytes += written.readableBytes();
            buffers++;
            written.release();
        }
        assertThat(bytes).isEqualTo(100 * 1_004);
        assertThat(buffers).isEqualTo(4);
    }
}
