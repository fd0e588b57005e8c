package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * A command by which a generation ends. The engine decides it like any other; only {@link
 * GenerationMachine} understands it.
 *
 * <p>First comes {@link Close}: no command after it counts, so the members in force then are final.
 * Then {@link Open} names these members, and the next generation begins behind it; or {@link
 * Reopen} calls the change off, and commands count again.
 */
sealed interface Seal {

    /** The first bytes of each seal: no other command begins like this. */
    Bytes MARK = Bytes.wrap(new byte[] {0, -9, 83, 101, 97, 108, 29, -77, 106, -58, 4, -119});

    /** The result of a command that was decided and does not count. */
    Bytes VOID = MARK.concat(Bytes.utf8("void"));

    /** The result of a {@link Close} that closed the generation. */
    Bytes CLOSED = MARK.concat(Bytes.utf8("closed"));

    /**
     * From here on no command counts.
     *
     * @param engine the next engine
     * @param settings see {@link Generation#settings}
     * @param asked the members that have the engine, and those that are gone
     */
    record Close(String engine, Map<String, String> settings, List<NodeId> asked) implements Seal {}

    /**
     * The next generation begins here.
     *
     * @param closedAt the position of the {@link Close} that it belongs to
     * @param members the members in force
     * @param versions the version of the next membership
     * @param epochs the present epoch
     */
    record Open(long closedAt, List<Member> members, long versions, long epochs) implements Seal {}

    /**
     * The generation goes on.
     *
     * @param closedAt the position of the {@link Close} that it belongs to
     * @param reason why, for people
     */
    record Reopen(long closedAt, String reason) implements Seal {}

    /** Does nothing but take a position, so that an idle group moves on. */
    record Blank() implements Seal {}

    /** Whether a command is a seal. */
    static boolean isSeal(Bytes command) {
        // Most commands differ in the first byte.
        return command.size() > MARK.size() && command.get(0) == 0 && command.startsWith(MARK);
    }

    default Bytes encode() {
        return MARK.concat(
                Fields.write(
                        out -> {
                            if (this instanceof Close close) {
                                out.writeByte(1);
                                out.writeUTF(close.engine);
                                Fields.settings(out, close.settings);
                                Fields.nodes(out, close.asked);
                            } else if (this instanceof Open open) {
                                out.writeByte(2);
                                out.writeLong(open.closedAt);
                                Fields.members(out, open.members);
                                out.writeLong(open.versions);
                                out.writeLong(open.epochs);
                            } else if (this instanceof Reopen reopen) {
                                out.writeByte(3);
                                out.writeLong(reopen.closedAt);
                                out.writeUTF(reopen.reason);
                            } else {
                                out.writeByte(4);
                            }
                        }));
    }

    /**
     * Reads a seal.
     *
     * @throws IllegalArgumentException if a newer build has written it. It must not be passed over:
     *     other replicas may understand it
     */
    static Seal decode(Bytes command) {
        return Fields.read(command.slice(MARK.size(), command.size()), Seal::read);
    }

    private static Seal read(DataInputStream in) throws IOException {
        int kind = in.readByte();
        return switch (kind) {
            case 1 -> new Close(in.readUTF(), Fields.settings(in), Fields.nodes(in));
            case 2 -> new Open(in.readLong(), Fields.members(in), in.readLong(), in.readLong());
            case 3 -> new Reopen(in.readLong(), in.readUTF());
            case 4 -> new Blank();
            default -> throw new IllegalArgumentException("a seal of kind " + kind);
        };
    }
}
