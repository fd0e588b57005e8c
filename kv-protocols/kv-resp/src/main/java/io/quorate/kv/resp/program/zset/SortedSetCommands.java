package io.quorate.kv.resp.program.zset;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.search;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.EventClass;
import io.quorate.kv.resp.program.data.Sample;
import io.quorate.kv.resp.program.data.ScanPage;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** The commands on sorted sets. This class implements those on single members. */
public final class SortedSetCommands {

    private SortedSetCommands() {}

    public static List<DataCommand> all() {
        List<DataCommand> onMembers = List.of(
                read("zcard", 2, SortedSetCommands::size),
                read("zscore", 3, SortedSetCommands::score),
                read("zmscore", -3, SortedSetCommands::scores),
                read("zrank", 3, rank(false)),
                read("zrevrank", 3, rank(true)),
                read("zrandmember", -2, SortedSetCommands::randomMembers),
                search("zscan", -3, SortedSetCommands::scan),
                write("zadd", -4, Addition.command(false)),
                write("zincrby", 4, Addition.command(true)),
                write("zrem", -3, SortedSetCommands::remove));
        return Stream.of(onMembers, RangeCommands.all(), PopCommands.all(), CombiningCommands.all())
                .flatMap(List::stream)
                .toList();
    }

    private static void size(Database db, Request request, Reply reply) {
        reply.integer(SortedSet.of(db, request.get(1)).size());
    }

    private static void score(Database db, Request request, Reply reply) {
        SortedSet set = SortedSet.of(db, request.get(1));
        for (Bytes member : request.from(2)) {
            set.score(member).ifPresentOrElse(score -> Scored.writeScore(db.budget(), reply, score), reply::nil);
        }
    }

    private static void scores(Database db, Request request, Reply reply) {
        score(db, request, reply.array(request.size() - 2));
    }

    private static DataCommand.Handler rank(boolean backward) {
        return (db, request, reply) -> {
            SortedSet set = SortedSet.of(db, request.get(1));
            OptionalDouble score = set.score(request.get(2));
            if (score.isEmpty()) {
                reply.nil();
            } else {
                long rank = set.rank(score.getAsDouble(), request.get(2));
                reply.integer(backward ? set.size() - 1 - rank : rank);
            }
        };
    }

    private static void randomMembers(Database db, Request request, Reply reply) {
        if (request.size() == 2) {
            SortedSet set = SortedSet.of(db, request.get(1));
            reply.bulk(
                    set.isEmpty() ? null : set.at(Sample.index(db, set.size())).member());
            return;
        }
        long count = Sample.parseCount(request, "withscores");
        boolean withScores = request.size() > 3;
        SortedSet set = SortedSet.of(db, request.get(1));
        Scored.beginList(reply, Sample.size(db, set.size(), count), withScores);
        // Index from the end: if the count covers the whole set, Redis returns the highest score
        // first.
        Sample.forEach(
                db, set.size(), count, index -> set.at(set.size() - 1 - index).write(db.budget(), reply, withScores));
    }

    private static void scan(Database db, Request request, Reply reply) {
        ScanPage.command("zscan", Type.ZSET, (tree, page) -> new SortedSet(tree).scan(db.budget(), page))
                .handler()
                .run(db, request, reply);
    }

    private static void remove(Database db, Request request, Reply reply) {
        SortedSet set = SortedSet.of(db, request.get(1));
        int removed = 0;
        for (Bytes member : request.from(2)) {
            removed += set.remove(member) ? 1 : 0;
        }
        if (removed > 0) {
            db.announce(EventClass.ZSET, "zrem", request.get(1));
        }
        reply.integer(removed);
    }
}
