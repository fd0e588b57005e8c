package io.quorate.kv.resp.program.stream;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Threshold;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The options of XADD and XTRIM that select which of the oldest entries to delete. */
final class Trimming {

    private static final long NO_LIMIT_GIVEN = -1;

    /** Without LIMIT, approximate trimming deletes at most this many full blocks. */
    private static final long BLOCKS_MAX = 100;

    private static final long ENTRIES_MAX = 1_000_000;
    private static final long ENTRIES_MAX_OF_UNCOUNTED_BLOCKS = 10_000;

    /** Without LIMIT, approximate trimming starts no further block after deleting this many bytes. */
    private static final long BYTES_MAX = 8 << 20;

    private @Nullable StreamId minId;
    private long lengthMax = -1;
    private boolean isApproximate;
    private long limit = NO_LIMIT_GIVEN;

    /**
     * Parses the trimming option at an index, and returns the index after it. Returns the same index if no trimming
     * option is there.
     */
    int parseOption(Request request, int index) {
        if (index + 1 >= request.size()) {
            return index;
        }
        String option = request.word(index);
        if (option.equals("limit")) {
            limit = requireNotNegative(request.integer(index + 1), "LIMIT");
            return index + 2;
        }
        if (!option.equals("maxlen") && !option.equals("minid")) {
            return index;
        }
        if (hasStrategy()) {
            throw syntax("MAXLEN and MINID options at the same time are not compatible");
        }
        Bytes next = request.get(index + 1);
        boolean hasOperator = index + 2 < request.size() && (IdSyntax.is(next, '~') || IdSyntax.is(next, '='));
        isApproximate = hasOperator && IdSyntax.is(next, '~');
        int threshold = index + (hasOperator ? 2 : 1);
        if (option.equals("maxlen")) {
            lengthMax = requireNotNegative(request.integer(threshold), "MAXLEN");
        } else {
            minId = IdSyntax.id(request.get(threshold));
        }
        return threshold + 1;
    }

    /** Throws if the options that were parsed do not go together. */
    void check(boolean needsStrategy) {
        if (limit > 0 && !hasStrategy()) {
            throw syntax("LIMIT cannot be used without specifying a trimming strategy");
        }
        if (needsStrategy && !hasStrategy()) {
            throw syntax("XTRIM must be called with a trimming strategy");
        }
        if (limit != NO_LIMIT_GIVEN && !isApproximate) {
            throw syntax("LIMIT cannot be used without the special ~ option");
        }
    }

    private boolean hasStrategy() {
        return lengthMax >= 0 || minId != null;
    }

    /** Deletes the entries that the options select, and returns their number. */
    long apply(StoredStream stream) {
        if (!hasStrategy()) {
            return 0;
        }
        long length = stream.length();
        long excess = minId == null
                ? Math.max(0, length - lengthMax)
                : stream.entries().between(minId, minId).from();
        long count = isApproximate && excess > 0 ? wholeBlocks(stream, excess, length) : excess;
        if (count > 0) {
            stream.entries().remove(new Section.Range(0, count));
            stream.announce("xtrim");
        }
        return count;
    }

    /**
     * The number of entries that approximate trimming deletes: as many whole blocks as fit within {@code excess} and
     * the limits.
     */
    private long wholeBlocks(StoredStream stream, long excess, long length) {
        if (excess < length && stream.at(0).block() == stream.at(excess).block()) {
            return 0;
        }
        long allowed = Math.min(excess, entriesMax(stream.db().all()));
        BlockEnds ends = new BlockEnds(limit == NO_LIMIT_GIVEN ? BYTES_MAX : Long.MAX_VALUE);
        stream.forEach(new Section.Range(0, Math.min(allowed + 1, length)), false, ends);
        return allowed == length && !ends.hasStopped ? length : ends.lastEnd;
    }

    private long entriesMax(Databases databases) {
        if (limit != NO_LIMIT_GIVEN) {
            return limit == 0 ? Long.MAX_VALUE : limit;
        }
        long ofBlock = Threshold.STREAM_NODE_MAX_ENTRIES.get(databases);
        return ofBlock == 0
                ? ENTRIES_MAX_OF_UNCOUNTED_BLOCKS
                : BLOCKS_MAX * Math.min(ofBlock, ENTRIES_MAX / BLOCKS_MAX);
    }

    /** Walks from the first entry on, and finds the last index at which a block begins. */
    private static final class BlockEnds implements Predicate<StreamEntry> {
        private long bytesLeft;
        private long index;
        private int block;
        long lastEnd;
        boolean hasStopped;

        BlockEnds(long bytesMax) {
            this.bytesLeft = bytesMax;
        }

        @Override
        public boolean test(StreamEntry entry) {
            if (index == 0 || entry.block() != block) {
                block = entry.block();
                lastEnd = index;
                hasStopped = bytesLeft <= 0;
            }
            index++;
            bytesLeft -= entry.stored().size();
            return !hasStopped;
        }
    }

    private static long requireNotNegative(long value, String option) {
        if (value < 0) {
            throw new RespError("ERR The " + option + " argument must be >= 0.");
        }
        return value;
    }

    private static RespError syntax(String reason) {
        return new RespError("ERR syntax error, " + reason);
    }
}
