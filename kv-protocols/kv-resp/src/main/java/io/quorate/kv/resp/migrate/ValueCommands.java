package io.quorate.kv.resp.migrate;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.dump.ValueReader;
import io.quorate.kv.resp.program.dump.ValueVisitor;
import io.quorate.kv.resp.program.wire.Doubles;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.zset.Scored;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Turns a dumped value into ordinary commands, and sends them in pieces that fit into a request. */
final class ValueCommands implements ValueVisitor {

    static final int PARTS_MAX = 2_048;

    /** The longest string that is read from a dump. An element is on the heap several times. */
    private static final long STRING_BYTES_MAX = Runtime.getRuntime().maxMemory() / 5;

    private final TemporaryKey key;
    private final Type type;
    private final List<Request> commands = new ArrayList<>();
    private long bytes;
    private int stringBytes;

    private ValueCommands(TemporaryKey key, Type type) {
        this.key = key;
        this.type = type;
    }

    /**
     * Throws a {@link RespError} if the value is malformed, or the cluster refuses a piece.
     *
     * @return the size of a string; 0 for a collection
     */
    static int send(ByteBuffer value, TemporaryKey key) {
        ValueCommands pieces =
                new ValueCommands(key, ValueReader.typeOf(value.get(0)).orElseThrow());
        if (pieces.type == Type.STREAM) {
            StreamPieces.send(value, key.name(), pieces::add);
        } else {
            read(value, pieces);
        }
        pieces.flush();
        return pieces.stringBytes;
    }

    static void read(ByteBuffer value, ValueVisitor visitor) {
        ValueReader.read(
                value,
                size -> {
                    if (size > STRING_BYTES_MAX) {
                        throw new RespError(
                                "it has a string of %d bytes, for which this command needs more heap: set QUORATE_JAVA_OPTS=-Xmx%dm"
                                        .formatted(size, 6 * (size >> 20) + 64));
                    }
                },
                visitor);
    }

    @Override
    public void element(Bytes element) {
        switch (type) {
            case LIST -> add(Cluster.request("RPUSH", key.name(), element));
            case SET -> add(Cluster.request("SADD", key.name(), element));
            default -> sendString(element);
        }
    }

    private void sendString(Bytes value) {
        stringBytes = value.size();
        int at = 0;
        do {
            Bytes piece = value.slice(at, Math.min(value.size(), at + Cluster.PIECE_BYTES));
            key.write(List.of(Cluster.request(at == 0 ? "SET" : "APPEND", key.name(), piece)));
            at += piece.size();
        } while (at < value.size());
    }

    @Override
    public void field(Bytes field, Bytes value) {
        add(Cluster.request("HSET", key.name(), field, value));
    }

    @Override
    public void scored(Scored member) {
        add(Cluster.request("ZADD", key.name(), Doubles.format(member.score()), member.member()));
    }

    private void add(Request command) {
        if (commands.size() == PARTS_MAX || bytes + command.bytes() > Cluster.PIECE_BYTES) {
            flush();
        }
        commands.add(command);
        bytes += command.bytes();
    }

    private void flush() {
        if (!commands.isEmpty()) {
            key.write(type == Type.STREAM ? commands : List.of(merged()));
        }
        commands.clear();
        bytes = 0;
    }

    /** Merges the collected commands into one command that has all their arguments. */
    private Request merged() {
        List<Bytes> parts = new ArrayList<>(commands.get(0).parts().subList(0, 2));
        commands.forEach(command -> parts.addAll(command.from(2)));
        return new Request(parts);
    }
}
