package com.example.transport;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.Handshake;
import io.quorate.api.NodeId;
import io.quorate.transport.net.Greeting;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.UUID;

/** The wire format: a greeting in each direction, then envelopes and keep-alives. */
final class PlainWire {

    static final byte KEEPALIVE = 0;
    static final byte ENVELOPE = 1;

    /** The size of the header in front of each payload. */
    static final int ENVELOPE_BYTES = 14;

    private static final int GREETING_BYTES_MAX = 1_024;

    private PlainWire() {}

    /**
     * The first message that each side sends.
     *
     * @param text from the caller, the name of the channel; from the called side, its reason for a
     *     refusal, or empty
     */
    record Hello(Greeting greeting, String text) {}

    static void write(Hello hello, DataOutputStream out) throws IOException {
        Handshake self = hello.greeting.handshake();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream data = new DataOutputStream(bytes);
        data.writeUTF(self.cluster().name());
        data.writeInt(self.node().value());
        data.writeInt(hello.greeting.to().map(NodeId::value).orElse(0));
        data.writeLong(self.incarnation().getMostSignificantBits());
        data.writeLong(self.incarnation().getLeastSignificantBits());
        data.writeUTF(self.engine());
        data.writeInt(self.protocolVersion());
        data.writeInt(self.payloadBytesMax());
        data.writeInt(hello.greeting.keepaliveMillis());
        data.writeUTF(Greeting.printable(hello.text));
        out.writeInt(bytes.size());
        bytes.writeTo(out);
        out.flush();
    }

    /**
     * Reads a greeting. The sender is not trusted yet, so the size is limited and each field
     * checked.
     */
    static Hello readHello(DataInputStream in) throws IOException {
        int size = in.readInt();
        if (size < 0 || size > GREETING_BYTES_MAX) {
            throw new IOException("a greeting of " + size + " bytes");
        }
        DataInputStream data = new DataInputStream(new ByteArrayInputStream(in.readNBytes(size)));
        String cluster = data.readUTF();
        int from = data.readInt();
        int to = data.readInt();
        UUID incarnation = new UUID(data.readLong(), data.readLong());
        Greeting greeting =
                Greeting.said(
                                cluster,
                                from,
                                to,
                                incarnation,
                                data.readUTF(),
                                data.readInt(),
                                data.readInt(),
                                data.readInt())
                        .orElseThrow(() -> new IOException("an invalid greeting"));
        return new Hello(greeting, data.readUTF());
    }

    static void write(Envelope envelope, DataOutputStream out) throws IOException {
        out.writeByte(ENVELOPE);
        out.writeInt(envelope.group());
        out.writeInt(envelope.generation());
        out.writeByte(envelope.kind());
        out.writeInt(envelope.payload().size());
        envelope.payload().writeTo(out);
    }

    /** Reads an envelope after its type byte. Sender and receiver are known from the handshake. */
    static Envelope readEnvelope(DataInputStream in, NodeId from, Handshake self)
            throws IOException {
        int group = in.readInt();
        int generation = in.readInt();
        int kind = in.readUnsignedByte();
        int size = in.readInt();
        if (group < 0 || generation < 0 || size < 0 || size > self.payloadBytesMax()) {
            throw new IOException("an invalid envelope");
        }
        byte[] payload = new byte[size];
        in.readFully(payload);
        return new Envelope(
                self.cluster(), group, generation, from, self.node(), kind, Bytes.wrap(payload));
    }

    static Channel channel(Hello hello) throws IOException {
        try {
            return Channel.valueOf(hello.text);
        } catch (IllegalArgumentException e) {
            throw new IOException("an unknown channel", e);
        }
    }

    static void writeKeepalive(long ping, DataOutputStream out) throws IOException {
        out.writeByte(KEEPALIVE);
        out.writeLong(ping);
        out.flush();
    }
}
