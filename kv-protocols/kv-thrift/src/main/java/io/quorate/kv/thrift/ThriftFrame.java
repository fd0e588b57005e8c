package io.quorate.kv.thrift;

import java.util.Optional;
import org.apache.thrift.TConfiguration;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.protocol.TCompactProtocol;
import org.apache.thrift.protocol.TMessage;
import org.apache.thrift.protocol.TMultiplexedProtocol;
import org.apache.thrift.protocol.TProtocol;
import org.apache.thrift.protocol.TProtocolException;
import org.apache.thrift.transport.TMemoryBuffer;
import org.apache.thrift.transport.TMemoryInputTransport;

/** One Thrift message, in the compact or the binary protocol. Its first byte identifies the protocol. */
final class ThriftFrame {

    /** How a message is encoded. */
    enum Encoding {
        COMPACT,
        BINARY
    }

    private static final byte COMPACT = (byte) 0x82;
    private static final byte BINARY = (byte) 0x80;
    private static final int BYTES_MIN = 256;

    /** Writes the body of a message. */
    interface Body {
        void write(TProtocol out) throws TException;
    }

    private final Encoding encoding;
    private final TProtocol in;
    private final TMessage message;
    private final Optional<String> namespace;

    private ThriftFrame(Encoding encoding, TProtocol in, TMessage message) {
        this.encoding = encoding;
        this.in = in;
        int colon = message.name.lastIndexOf(TMultiplexedProtocol.SEPARATOR);
        this.message =
                colon < 0 ? message : new TMessage(message.name.substring(colon + 1), message.type, message.seqid);
        this.namespace = colon < 0 ? Optional.empty() : Optional.of(message.name.substring(0, colon));
    }

    /**
     * Reads the header of a message. Decoding allocates memory only in proportion to the message's size.
     *
     * @throws TException if the bytes are not a Thrift message
     */
    static ThriftFrame read(byte[] bytes) throws TException {
        TConfiguration bounds = new TConfiguration(bytes.length, bytes.length, StructCodec.DEPTH_MAX);
        TMemoryInputTransport input = new TMemoryInputTransport(bounds, bytes);
        Encoding encoding = encoding(bytes);
        TProtocol in = encoding == Encoding.COMPACT
                ? new TCompactProtocol(input, bytes.length, bytes.length)
                : new TBinaryProtocol(input, bytes.length, bytes.length, true, true);
        return new ThriftFrame(encoding, in, in.readMessageBegin());
    }

    private static Encoding encoding(byte[] bytes) throws TException {
        if (bytes.length > 0 && bytes[0] == COMPACT) {
            return Encoding.COMPACT;
        }
        if (bytes.length > 0 && bytes[0] == BINARY) {
            return Encoding.BINARY;
        }
        throw new TProtocolException(TProtocolException.BAD_VERSION, "a message of neither protocol");
    }

    /** Encodes a message into a new buffer, without the length prefix. */
    static TMemoryBuffer write(Encoding encoding, TMessage head, Body body) throws TException {
        TMemoryBuffer buffer = new TMemoryBuffer(BYTES_MIN);
        TProtocol out = encoding == Encoding.COMPACT ? new TCompactProtocol(buffer) : new TBinaryProtocol(buffer);
        out.writeMessageBegin(head);
        body.write(out);
        out.writeMessageEnd();
        return buffer;
    }

    Encoding encoding() {
        return encoding;
    }

    /** The name of a call in a namespace, as Thrift's multiplexed protocol writes it. */
    static String callName(Optional<String> namespace, String function) {
        return namespace.isEmpty() ? function : namespace.get() + TMultiplexedProtocol.SEPARATOR + function;
    }

    Optional<String> namespace() {
        return namespace;
    }

    /** The header, with the function's name alone. */
    TMessage message() {
        return message;
    }

    /** The input, positioned after the header. */
    TProtocol body() {
        return in;
    }
}
