package io.quorate.kv.resp.program.list;

import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;

/** One run of LPOS: its options, and the indexes that it has found. */
final class Positions {

    private final Budget budget;
    private final Reply indexes;
    private long rank = 1;
    private boolean hasCount;
    private long countMax = 1;
    private long comparisonsMax = Long.MAX_VALUE;
    private long matches;
    private int count;

    private Positions(Budget budget, Request request, Reply target) {
        this.budget = budget;
        this.indexes = target.another();
        for (int i = 3; i < request.size(); i += 2) {
            switch (request.word(i)) {
                case "rank" -> rank = rank(request, i + 1);
                case "maxlen" -> comparisonsMax = limit(request, i + 1, "MAXLEN");
                case "count" -> {
                    hasCount = true;
                    countMax = limit(request, i + 1, "COUNT");
                }
                default -> throw RespError.syntax();
            }
        }
    }

    static void run(Database db, Request request, Reply reply) {
        Positions positions = new Positions(db.budget(), request, reply);
        new ElementList(db.tree(request.get(1), Type.LIST))
                .search(End.ofSign(positions.rank), positions.comparisonsMax, request.get(2), positions::add);
        positions.write(reply);
    }

    private static long rank(Request request, int index) {
        long rank = request.integer(index);
        if (rank == 0) {
            throw new RespError("ERR RANK can't be zero: use 1 to start from the first match, 2 from the second"
                    + " ... or use negative to start from the end of the list");
        }
        return rank;
    }

    /** Parses a limit, for which 0 means none. */
    private static long limit(Request request, int index, String option) {
        long limit = request.integer(index, 0, Long.MAX_VALUE, "ERR " + option + " can't be negative");
        return limit == 0 ? Long.MAX_VALUE : limit;
    }

    /** Records a match, and returns whether more matches are wanted. */
    private boolean add(long index) {
        if (++matches >= Math.abs(rank)) {
            count++;
            budget.checkReplySize(indexes.integer(index).size());
        }
        return count < countMax;
    }

    private void write(Reply reply) {
        if (hasCount) {
            reply.array(count);
        } else if (count == 0) {
            reply.nil();
        }
        reply.append(indexes);
    }
}
