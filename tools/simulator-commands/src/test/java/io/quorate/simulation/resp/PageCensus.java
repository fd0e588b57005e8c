package io.quorate.simulation.resp;

import io.quorate.api.Bytes;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.PlainTable;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Scan;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.Type;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Stands in for the program, to read its tables. It follows the trees of all keys by their stored format, and requires
 * that the table of pages has these trees and no others.
 */
final class PageCensus implements KvProgram {

    private static final int TRAILER_BYTES = 2 * Long.BYTES;
    private static final int PAGE_NUMBER_BYTES = 6;
    private static final int COUNT_BYTES = 5;

    @Override
    public String name() {
        return RespProgram.NAME;
    }

    @Override
    public int version() {
        return new RespProgram().version();
    }

    /** Answers with the levels of the deepest tree in one byte, and then with what is wrong. */
    @Override
    public Bytes run(ProgramContext context, List<Bytes> arguments) {
        PlainTable pages = context.plainTable("pages");
        Set<Bytes> reached = new HashSet<>();
        int trees = 0;
        int levels = 0;
        for (Bytes root : innerRoots(context)) {
            int end = root.size() - TRAILER_BYTES;
            levels = Math.max(levels, walk(pages, root.getLong(end), root.slice(0, end), reached));
            trees++;
        }
        List<Integer> expected = List.of(reached.size(), trees, 0);
        List<Integer> stored = List.of(rows(pages, "p"), rows(pages, "o"), rows(pages, "s"));
        String wrong =
                stored.equals(expected) ? "" : "the pages, owners and sweeps number " + stored + ", not " + expected;
        return Bytes.wrap(new byte[] {(byte) levels}).concat(Bytes.utf8(wrong));
    }

    private static List<Bytes> innerRoots(ProgramContext context) {
        List<Entry> entries = new ArrayList<>();
        for (int table = 0; table < Model.DATABASES; table++) {
            context.table("db" + table).scan(Bytes.EMPTY, item -> entries.add(Entry.decode(item)));
        }
        return entries.stream()
                .filter(entry -> entry.type() != Type.STRING && entry.value().get(0) == 1)
                .map(Entry::value)
                .toList();
    }

    /** Collects the keys of the pages below one, and returns the number of levels. */
    private static int walk(PlainTable pages, long tree, Bytes page, Set<Bytes> reached) {
        ByteBuffer in = page.asByteBuffer();
        boolean isInner = in.get() == 1;
        int below = 0;
        while (isInner && in.hasRemaining()) {
            int keyBytes = varint(in);
            int valueBytes = varint(in);
            in.position(in.position() + keyBytes + valueBytes);
            int numberAt = in.position() - COUNT_BYTES - PAGE_NUMBER_BYTES;
            long number = in.getLong(numberAt) >>> (Byte.SIZE * (Long.BYTES - PAGE_NUMBER_BYTES));
            Bytes key = Bytes.wrap(ByteBuffer.allocate(1 + 2 * Long.BYTES)
                    .put((byte) 'p')
                    .putLong(tree)
                    .putLong(number)
                    .array());
            reached.add(key);
            below = walk(pages, tree, pages.get(key).orElseThrow(), reached);
        }
        return below + 1;
    }

    private static int varint(ByteBuffer in) {
        byte first = in.get();
        return first >= 0 ? first : (first & 0x7F) | varint(in) << 7;
    }

    private static int rows(PlainTable pages, String prefix) {
        List<Bytes> keys = new ArrayList<>();
        pages.scan(Scan.prefix(Bytes.utf8(prefix)), (key, value) -> keys.add(key));
        return keys.size();
    }
}
