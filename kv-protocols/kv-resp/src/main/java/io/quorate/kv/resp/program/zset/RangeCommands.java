package io.quorate.kv.resp.program.zset;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Ranking;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.zset.Range.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands that read, count, copy or remove a {@link Range} of a sorted set. */
final class RangeCommands {

    /** The arguments of ZRANGE, or of one of its older forms. */
    private record Query(Range range, boolean backward, long offset, long count, boolean withScores) {

        /**
         * Parses the bounds and options that follow the key at an index.
         *
         * @param fixed the kind of range for an older command such as ZRANGEBYSCORE, whose direction is
         *     {@code fixedBackward}; null for ZRANGE
         */
        static Query parse(Request request, int key, @Nullable Kind fixed, boolean fixedBackward) {
            Kind kind = fixed;
            boolean backward = fixedBackward;
            boolean withScores = false;
            long offset = 0;
            long count = -1;
            for (int i = key + 3; i < request.size(); i++) {
                String option = request.word(i);
                if (option.equals("withscores") && key == 1) {
                    withScores = true;
                } else if (option.equals("limit") && i + 2 < request.size()) {
                    offset = request.integer(++i);
                    count = request.integer(++i);
                } else if (option.equals("rev") && fixed == null && !backward) {
                    backward = true;
                } else if (option.equals("byscore") && kind == null) {
                    kind = Kind.SCORE;
                } else if (option.equals("bylex") && kind == null) {
                    kind = Kind.LEX;
                } else {
                    throw RespError.syntax();
                }
            }
            kind = kind == null ? Kind.RANK : kind;
            checkOptions(kind, count, withScores);
            int swap = backward && kind != Kind.RANK ? 1 : 0;
            Range range = kind.parse(request.get(key + 1 + swap), request.get(key + 2 - swap));
            return new Query(range, backward, kind == Kind.RANK ? 0 : offset, count, withScores);
        }

        private static void checkOptions(Kind kind, long count, boolean withScores) {
            if (kind == Kind.RANK && count != -1) {
                throw new RespError(
                        "ERR syntax error, LIMIT is only supported in combination with either" + " BYSCORE or BYLEX");
            }
            if (kind == Kind.LEX && withScores) {
                throw new RespError("ERR syntax error, WITHSCORES not supported in combination with BYLEX");
            }
        }

        Ranks in(SortedSet set) {
            return range.in(set, backward).limit(offset, count, backward);
        }
    }

    private RangeCommands() {}

    static List<DataCommand> all() {
        return List.of(
                read("zrange", -4, range(null, false)),
                read("zrevrange", -4, range(Kind.RANK, true)),
                read("zrangebyscore", -4, range(Kind.SCORE, false)),
                read("zrevrangebyscore", -4, range(Kind.SCORE, true)),
                read("zrangebylex", -4, range(Kind.LEX, false)),
                read("zrevrangebylex", -4, range(Kind.LEX, true)),
                read("zcount", 4, count(Kind.SCORE)),
                read("zlexcount", 4, count(Kind.LEX)),
                write("zrangestore", -5, RangeCommands::store),
                write("zremrangebyrank", 4, remove(Kind.RANK)),
                write("zremrangebyscore", 4, remove(Kind.SCORE)),
                write("zremrangebylex", 4, remove(Kind.LEX)));
    }

    private static DataCommand.Handler range(@Nullable Kind kind, boolean backward) {
        return (db, request, reply) -> {
            Query query = Query.parse(request, 1, kind, backward);
            SortedSet set = SortedSet.of(db, request.get(1));
            Ranks ranks = query.in(set);
            Scored.beginList(reply, ranks.size(), query.withScores());
            set.forEach(ranks, query.backward(), each -> each.write(db.budget(), reply, query.withScores()));
        };
    }

    private static void store(Database db, Request request, Reply reply) {
        Query query = Query.parse(request, 2, null, false);
        SortedSet source = SortedSet.of(db, request.get(2));
        Ranking<Scored> found = Scored.ranking(db.budget());
        source.forEach(query.in(source), false, found::add);
        SortedSet.store(db, request.get(1), found.sorted(), "zrangestore");
        reply.integer(found.size());
    }

    private static DataCommand.Handler count(Kind kind) {
        return (db, request, reply) -> {
            Range range = kind.parse(request.get(2), request.get(3));
            reply.integer(range.in(SortedSet.of(db, request.get(1)), false).size());
        };
    }

    private static DataCommand.Handler remove(Kind kind) {
        return (db, request, reply) -> {
            Range range = kind.parse(request.get(2), request.get(3));
            Ranks ranks = range.in(SortedSet.of(db, request.get(1)), false);
            SortedSet.remove(db, request.get(1), ranks, request.word(0));
            reply.integer(ranks.size());
        };
    }
}
