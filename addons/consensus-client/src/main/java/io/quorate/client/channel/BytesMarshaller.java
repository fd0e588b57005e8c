package io.quorate.client.channel;

import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Passes encoded messages through unchanged. */
public final class BytesMarshaller implements MethodDescriptor.Marshaller<byte[]> {

    /**
     * An input stream that gRPC can copy straight to its output. For any other kind of stream, gRPC allocates an 8 KiB
     * buffer, however small the batch is.
     */
    private static final class DrainableBytes extends ByteArrayInputStream implements Drainable {

        DrainableBytes(byte[] message) {
            super(message);
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            return (int) transferTo(target);
        }
    }

    @Override
    public InputStream stream(byte[] message) {
        return new DrainableBytes(message);
    }

    @Override
    public byte[] parse(InputStream stream) {
        try {
            return stream instanceof KnownLength ? stream.readNBytes(stream.available()) : stream.readAllBytes();
        } catch (IOException e) {
            throw Status.INTERNAL
                    .withDescription("a batch cannot be read")
                    .withCause(e)
                    .asRuntimeException();
        }
    }
}
