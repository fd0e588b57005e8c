package io.quorate.kv.resp.program.string;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.Fix;
import io.quorate.kv.resp.program.data.StoredString;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** LCS: the longest common subsequence of two strings, with one bit of memory for each pair of their bytes. */
final class CommonSubsequence {

    private static final long PAIRS_MAX = 1L << 26;
    private static final int PAIR_STEPS = 4;

    /** Two copies of each byte, and a length for it. */
    private static final int HEAP_BYTES_OF_BYTE = 2 + Integer.BYTES;

    /** A run of bytes that both strings contain, with its start in each. */
    private record Match(int inFirst, int inSecond, int length) {}

    private record Options(boolean length, boolean indexes, boolean matchLengths, long matchLengthMin) {}

    private CommonSubsequence() {}

    static void run(Database db, Request request, Reply reply) {
        if (db.all().isTyped()) {
            requireString(db.get(request.get(1)));
            requireString(db.get(request.get(2)));
        }
        Options options = options(request);
        StoredString one = db.string(request.get(1));
        StoredString other = db.string(request.get(2));
        if (db.all().has(Fix.CALL_LIMITS)) {
            db.budget().checkMemory(0, HEAP_BYTES_OF_BYTE * ((long) one.size() + other.size()));
        }
        byte[] first = one.whole().toByteArray();
        byte[] second = other.whole().toByteArray();
        long pairs = (long) first.length * second.length;
        if (pairs > PAIRS_MAX) {
            throw new RespError("ERR String too long for LCS: the product of both lengths may be " + PAIRS_MAX);
        }
        db.budget().spend(PAIR_STEPS * (pairs + first.length + second.length));
        List<Match> matches = matches(first, second);
        int length = matches.stream().mapToInt(Match::length).sum();
        if (options.indexes()) {
            writeMatches(matches, options, reply.map(2).bulk("matches"));
            reply.bulk("len").integer(length);
        } else if (options.length()) {
            reply.integer(length);
        } else {
            reply.bulk(joined(first, matches, length));
        }
    }

    private static void requireString(@Nullable Entry entry) {
        if (entry != null && !entry.type().isString()) {
            throw new RespError("ERR The specified keys must contain string values");
        }
    }

    private static Options options(Request request) {
        boolean length = false;
        boolean indexes = false;
        boolean matchLengths = false;
        long matchLengthMin = 0;
        for (int i = 3; i < request.size(); i++) {
            switch (request.word(i)) {
                case "len" -> length = true;
                case "idx" -> indexes = true;
                case "withmatchlen" -> matchLengths = true;
                case "minmatchlen" -> matchLengthMin = request.integer(++i);
                default -> throw RespError.syntax();
            }
        }
        if (length && indexes) {
            throw new RespError("ERR If you want both the length and indexes, please just use IDX.");
        }
        return new Options(length, indexes, matchLengths, matchLengthMin);
    }

    /** The matches, the last one first. */
    private static List<Match> matches(byte[] first, byte[] second) {
        BitSet shortensFirst = choices(first, second);
        List<Match> matches = new ArrayList<>();
        int i = first.length - 1;
        int j = second.length - 1;
        while (i >= 0 && j >= 0) {
            int length = 0;
            for (; i >= 0 && j >= 0 && first[i] == second[j]; i--, j--) {
                length++;
            }
            if (length > 0) {
                matches.add(new Match(i + 1, j + 1, length));
            } else if (shortensFirst.get(i * second.length + j)) {
                i--;
            } else {
                j--;
            }
        }
        return matches;
    }

    /**
     * For each pair of prefixes of the two strings: whether dropping the last byte of the first prefix gives the longer
     * subsequence.
     */
    private static BitSet choices(byte[] first, byte[] second) {
        BitSet choices = new BitSet(first.length * second.length);
        int[] lengths = new int[second.length + 1];
        for (int i = 0; i < first.length; i++) {
            int diagonal = 0;
            for (int j = 0; j < second.length; j++) {
                int above = lengths[j + 1];
                if (above > lengths[j]) {
                    choices.set(i * second.length + j);
                }
                lengths[j + 1] = first[i] == second[j] ? diagonal + 1 : Math.max(above, lengths[j]);
                diagonal = above;
            }
        }
        return choices;
    }

    private static Bytes joined(byte[] first, List<Match> matches, int length) {
        byte[] joined = new byte[length];
        int at = length;
        for (Match match : matches) {
            at -= match.length();
            System.arraycopy(first, match.inFirst(), joined, at, match.length());
        }
        return Bytes.wrap(joined);
    }

    private static void writeMatches(List<Match> matches, Options options, Reply reply) {
        List<Match> shown = matches.stream()
                .filter(match -> match.length() >= options.matchLengthMin())
                .toList();
        reply.array(shown.size());
        for (Match match : shown) {
            long toLast = match.length() - 1L;
            reply.array(options.matchLengths() ? 3 : 2);
            reply.array(2).integer(match.inFirst()).integer(match.inFirst() + toLast);
            reply.array(2).integer(match.inSecond()).integer(match.inSecond() + toLast);
            if (options.matchLengths()) {
                reply.integer(match.length());
            }
        }
    }
}
