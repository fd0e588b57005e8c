package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.ProgramTable;
import io.quorate.kv.resp.program.data.Fix;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A command or transaction whose request or reply is too large for one call, since {@link Fix#CALL_LIMITS}. Its request
 * is uploaded in pieces, so no entry of the log is large. Its reply is {@linkplain ProgramContext#attach attached}, so
 * it is neither stored nor sent between nodes.
 *
 * <p>Each piece travels as a {@link Unit} whose version marker has the key {@link #tag} and the database 1. Its one
 * step has a header (size, heap and offset, 4 bytes each) and the piece. The table {@code uploads} keeps the pieces
 * under tag and offset, until the last one runs the request or they expire.
 *
 * @param tag is unique to this attempt
 * @param size the size of the encoded request
 * @param heapBytes the memory of the decoded request, so that the first piece can be refused for it
 */
public record LargeUnit(Bytes tag, int size, int heapBytes, int offset, Bytes piece) {

    /** The approximate heap size of a command's name or argument, excluding its bytes. */
    public static final int PART_BYTES = 48;

    private static final int MARKER_DATABASE = 1;
    private static final int HEADER_BYTES = 3 * Integer.BYTES;
    private static final long UPLOAD_MILLIS_MAX = 10 * 60_000;

    /** Splits an encoded unit. Send the pieces in order, each once the one before has run. */
    public static List<LargeUnit> split(Bytes encoded, int heapBytes, Bytes tag, int pieceBytes) {
        List<LargeUnit> pieces = new ArrayList<>();
        for (int at = 0; at < encoded.size(); ) {
            Bytes piece = encoded.slice(at, at + Math.min(pieceBytes, encoded.size() - at));
            pieces.add(new LargeUnit(tag, encoded.size(), heapBytes, at, piece));
            at += piece.size();
        }
        return pieces;
    }

    public Unit toUnit() {
        Bytes version = Bytes.wrap(new byte[] {(byte) Fix.CALL_LIMITS.firstVersion()});
        ByteBuffer header =
                ByteBuffer.allocate(HEADER_BYTES).putInt(size).putInt(heapBytes).putInt(offset);
        return new Unit(
                false,
                List.of(new Unit.Watch(MARKER_DATABASE, tag, version)),
                List.of(new Unit.Step(0, new Request(List.of(Bytes.wrap(header.array()), piece)))));
    }

    /** The inverse of {@link #toUnit}; null for an ordinary unit. */
    static @Nullable LargeUnit in(Unit unit) {
        if (!unit.needsVersion() || unit.watches().get(0).database() != MARKER_DATABASE) {
            return null;
        }
        Fields.require(unit.steps().size() == 1);
        List<Bytes> parts = unit.steps().get(0).request().parts();
        Fields.require(parts.size() == 2 && parts.get(0).size() == HEADER_BYTES);
        ByteBuffer in = parts.get(0).asByteBuffer();
        LargeUnit large =
                new LargeUnit(unit.watches().get(0).key(), in.getInt(), in.getInt(), in.getInt(), parts.get(1));
        Fields.require(
                large.offset >= 0 && !large.piece.isEmpty() && (long) large.offset + large.piece.size() <= large.size);
        return large;
    }

    boolean isLast() {
        return offset + piece.size() == size;
    }

    /** Stores this piece. If it is the last one, returns the request instead. */
    @Nullable
    Unit receive(ProgramContext context, CallLimits limits) {
        if (Math.max(size, heapBytes) > limits.bytesMax()) {
            throw limits.tooLarge("the request");
        }
        if (!isLast()) {
            uploads(context).put(key(offset), piece, context.timeMillis() + UPLOAD_MILLIS_MAX);
            return null;
        }
        Bytes encoded = offset == 0 ? piece : assemble(uploads(context));
        deletePieces(context);
        Unit unit = Unit.decode(new Fields(encoded, 2L * limits.bytesMax() / PART_BYTES));
        return unit.needsVersion() ? unit : unit.needing(Fix.CALL_LIMITS.firstVersion());
    }

    private Bytes assemble(ProgramTable uploads) {
        ByteBuffer out = ByteBuffer.allocate(size);
        while (out.position() < offset) {
            Bytes stored = uploads.get(key(out.position()))
                    .orElseThrow(LargeUnit::expired)
                    .value();
            Fields.require(out.position() + (long) stored.size() <= offset);
            stored.copyTo(out);
        }
        piece.copyTo(out);
        return Bytes.wrap(out.array());
    }

    private static KvException expired() {
        return new KvException(
                new KvError.Invalid("the request took too long to reach the other nodes; send it again"));
    }

    /** Deletes the pieces before this one. */
    void deletePieces(ProgramContext context) {
        if (context.isQuery()) {
            return;
        }
        ProgramTable uploads = uploads(context);
        for (long at = 0; at < offset; ) {
            Bytes key = key((int) at);
            at += uploads.get(key).map(stored -> stored.value().size()).orElse(offset);
            uploads.delete(key);
        }
    }

    private static ProgramTable uploads(ProgramContext context) {
        return context.table("uploads");
    }

    private Bytes key(int at) {
        return tag.concat(
                Bytes.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(at).array()));
    }

    /** Attaches the tag, the number of pieces of each reply (4 bytes each), and then these pieces. */
    UnitResult attach(ProgramContext context, List<Reply> replies) {
        ByteBuffer counts = ByteBuffer.allocate(Integer.BYTES * replies.size());
        List<Bytes> attachment = new ArrayList<>(List.of(tag, Bytes.wrap(counts.array())));
        for (Reply reply : replies) {
            List<Bytes> pieces = reply.pieces();
            counts.putInt(pieces.size());
            attachment.addAll(pieces);
        }
        context.attach(attachment);
        ByteBuffer version = ByteBuffer.allocate(Long.BYTES).putLong(context.version());
        return new UnitResult(UnitResult.Kind.ATTACHED, List.of(Bytes.wrap(version.array())));
    }

    /** The pieces of each reply in an attachment; null if it is for another tag. */
    public static @Nullable List<List<Bytes>> repliesIn(List<Bytes> attachment, Bytes tag) {
        if (!attachment.get(0).equals(tag)) {
            return null;
        }
        List<List<Bytes>> replies = new ArrayList<>();
        int next = 2;
        for (ByteBuffer counts = attachment.get(1).asByteBuffer(); counts.hasRemaining(); ) {
            int first = next;
            next += counts.getInt();
            replies.add(attachment.subList(first, next));
        }
        return replies;
    }
}
