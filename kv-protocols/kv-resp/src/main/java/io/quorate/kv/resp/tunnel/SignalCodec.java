package io.quorate.kv.resp.tunnel;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.command.Arrival;
import io.quorate.kv.resp.command.ReplyMode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Encodes {@link Signal}s as messages of a tunnel. A message's first byte is its kind. Names are written as by
 * {@link DataOutputStream#writeUTF}, and a reader ignores bytes after the fields that it knows.
 */
final class SignalCodec {

    /** The kind of a message whose other bytes are those of the connection. */
    static final byte BYTES = 'b';

    private static final byte OPEN = 'o';
    private static final byte RETURN = 'r';
    private static final byte PLAIN = 'p';

    private SignalCodec() {}

    static Bytes encode(Signal signal) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        if (signal instanceof Signal.Open open) {
            out.writeByte(OPEN);
            write(open.arrival(), out);
            write(open.client(), out);
            write(open.port(), out);
        } else if (signal instanceof Signal.Return returned) {
            out.writeByte(RETURN);
            write(returned.arrival(), out);
        } else {
            out.writeByte(PLAIN);
            out.writeUTF(((Signal.Plain) signal).name());
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    private static void write(Arrival arrival, DataOutputStream out) throws IOException {
        out.writeUTF(arrival.namespace());
        out.writeUTF(arrival.reason().name());
        out.writeBoolean(arrival.resp3());
        out.writeInt(arrival.database());
        out.writeUTF(arrival.replies().name());
        out.writeByte(arrival.labels().size());
        for (Map.Entry<String, String> label : arrival.labels().entrySet()) {
            out.writeUTF(label.getKey());
            out.writeUTF(label.getValue());
        }
    }

    private static void write(InetSocketAddress address, DataOutputStream out) throws IOException {
        byte[] host = address.getAddress().getAddress();
        out.writeByte(host.length);
        out.write(host);
        out.writeShort(address.getPort());
    }

    static Signal decode(Bytes message) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(message.toByteArray()));
        return switch (in.readByte()) {
            case OPEN -> new Signal.Open(readArrival(in), readAddress(in), readAddress(in));
            case RETURN -> new Signal.Return(readArrival(in));
            case PLAIN -> Signal.Plain.valueOf(in.readUTF());
            default -> throw new IOException("a tunnel has a message of the unknown kind " + message.get(0));
        };
    }

    private static Arrival readArrival(DataInputStream in) throws IOException {
        return new Arrival(
                in.readUTF(),
                Arrival.Reason.valueOf(in.readUTF()),
                in.readBoolean(),
                in.readInt(),
                ReplyMode.valueOf(in.readUTF()),
                readLabels(in));
    }

    private static Map<String, String> readLabels(DataInputStream in) throws IOException {
        Map<String, String> labels = new HashMap<>();
        for (int left = in.readUnsignedByte(); left > 0; left--) {
            labels.put(in.readUTF(), in.readUTF());
        }
        return labels;
    }

    private static InetSocketAddress readAddress(DataInputStream in) throws IOException {
        byte[] host = in.readNBytes(in.readUnsignedByte());
        return new InetSocketAddress(InetAddress.getByAddress(host), in.readUnsignedShort());
    }
}
