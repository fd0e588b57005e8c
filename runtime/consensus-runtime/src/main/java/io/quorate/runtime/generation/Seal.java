package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * A command that ends a generation. The engine decides it like any other command; only {@link GenerationMachine}
 * interprets it.
 *
 * <p>A change starts with {@link Close}. Later commands have no effect, so the membership is final. Then either
 * {@link Open} records that membership and starts the next generation, or {@link Reopen} cancels the change, and
 * commands take effect again.
 */
sealed interface Seal {

    /** The prefix of every seal. {@link SwitchableEngine} refuses client commands with this prefix. */
    Bytes MARK = Bytes.wrap(new byte[] {0, -9, 83, 101, 97, 108, 29, -77, 106, -58, 4, -119});

    /** The result of a command that was decided but had no effect. */
    Bytes VOID = MARK.concat(Bytes.utf8("void"));

    /** The result of a {@link Close} that closed the generation. */
    Bytes CLOSED = MARK.concat(Bytes.utf8("closed"));

    /**
     * Closes the generation: later commands have no effect.
     *
     * @param engine the next engine
     * @param settings see {@link Generation#settings}
     * @param asked all members at the time when the leader checked that they can run the next engine, including any
     *     that were exempted from that check
     */
    record Close(String engine, Map<String, String> settings, List<NodeId> asked) implements Seal {}

    /**
     * Starts the next generation after this seal's position.
     *
     * @param closedAt the position of the corresponding {@link Close}
     * @param members the final members of the closed generation
     * @param versions see {@link Generation#versions}
     * @param epochs see {@link Generation#epochs}
     */
    record Open(long closedAt, List<Member> members, long versions, long epochs) implements Seal {}

    /**
     * Cancels the change, so that the generation continues.
     *
     * @param closedAt the position of the corresponding {@link Close}
     * @param reason the explanation for the operator
     */
    record Reopen(long closedAt, String reason) implements Seal {}

    /**
     * Ends a {@link RestoredGeneration} like {@code open}, but skips positions.
     *
     * @param start the position after which the next generation begins
     */
    record Resume(Open open, long start) implements Seal {}

    /** A no-op that makes an idle group decide one more position. */
    record Blank() implements Seal {}

    /** Whether a command is a seal. */
    static boolean isSeal(Bytes command) {
        // Most commands differ in the first byte.
        return command.size() > MARK.size() && command.get(0) == 0 && command.startsWith(MARK);
    }

    default Bytes encode() {
        return MARK.concat(Fields.write(out -> {
            switch (this) {
                case Close close -> {
                    out.writeByte(1);
                    out.writeUTF(close.engine);
                    Fields.settings(out, close.settings);
                    Fields.nodes(out, close.asked);
                }
                case Open open -> {
                    out.writeByte(2);
                    write(out, open);
                }
                case Resume resume -> {
                    out.writeByte(5);
                    write(out, resume.open);
                    out.writeLong(resume.start);
                }
                case Reopen reopen -> {
                    out.writeByte(3);
                    out.writeLong(reopen.closedAt);
                    out.writeUTF(reopen.reason);
                }
                default -> out.writeByte(4);
            }
        }));
    }

    private static void write(DataOutputStream out, Open open) throws IOException {
        out.writeLong(open.closedAt);
        Fields.members(out, open.members);
        out.writeLong(open.versions);
        out.writeLong(open.epochs);
    }

    private static Open readOpen(DataInputStream in) throws IOException {
        return new Open(in.readLong(), Fields.members(in), in.readLong(), in.readLong());
    }

    /**
     * Decodes a seal.
     *
     * @throws IllegalArgumentException if a newer build wrote it. The caller must stop, not skip the seal, because
     *     other replicas may apply it
     */
    static Seal decode(Bytes command) {
        return Fields.read(command.slice(MARK.size(), command.size()), Seal::read);
    }

    private static Seal read(DataInputStream in) throws IOException {
        int kind = in.readByte();
        return switch (kind) {
            case 1 -> new Close(in.readUTF(), Fields.settings(in), Fields.nodes(in));
            case 2 -> readOpen(in);
            case 3 -> new Reopen(in.readLong(), in.readUTF());
            case 4 -> new Blank();
            case 5 -> new Resume(readOpen(in), in.readLong());
            default -> throw new IllegalArgumentException("a seal of kind " + kind);
        };
    }
}
