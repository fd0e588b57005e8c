package io.quorate.kv.resp.program.set;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.search;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.EventClass;
import io.quorate.kv.resp.program.data.Sample;
import io.quorate.kv.resp.program.data.ScanPage;
import io.quorate.kv.resp.program.data.Tree;
import io.quorate.kv.resp.program.data.TreeBuilder;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;
import java.util.function.Predicate;

/** The commands on sets. */
public final class SetCommands {

    private SetCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                read(
                        "scard",
                        2,
                        (db, request, reply) -> reply.integer(open(db, request).size())),
                read("sismember", 3, SetCommands::contains),
                read("smismember", -3, SetCommands::containsEach),
                read("smembers", 2, SetCommands::members),
                read("srandmember", -2, SetCommands::randomMembers),
                ScanPage.command("sscan", Type.SET, (tree, page) -> new MemberSet(tree).scan(page)),
                search("sinter", -2, show(SetCombination.INTERSECTION)),
                search("sunion", -2, show(SetCombination.UNION)),
                search("sdiff", -2, show(SetCombination.DIFFERENCE)),
                search("sintercard", -3, SetCommands::countIntersection),
                write("sinterstore", -3, store(SetCombination.INTERSECTION)),
                write("sunionstore", -3, store(SetCombination.UNION)),
                write("sdiffstore", -3, store(SetCombination.DIFFERENCE)),
                write("sadd", -3, SetCommands::add),
                write("srem", -3, SetCommands::remove),
                write("smove", 4, SetCommands::move),
                write("spop", -2, SetCommands::pop));
    }

    private static MemberSet open(Database db, Request request) {
        return new MemberSet(db.tree(request.get(1), Type.SET));
    }

    private static void contains(Database db, Request request, Reply reply) {
        reply.flag(open(db, request).contains(request.get(2)));
    }

    private static void containsEach(Database db, Request request, Reply reply) {
        MemberSet set = open(db, request);
        reply.array(request.size() - 2);
        request.from(2).forEach(member -> reply.flag(set.contains(member)));
    }

    private static void members(Database db, Request request, Reply reply) {
        MemberSet set = open(db, request);
        reply.set((int) set.size());
        set.forEach(member -> db.budget().addTo(reply, member));
    }

    private static boolean hasCount(Request request) {
        if (request.size() > 3) {
            throw RespError.syntax();
        }
        return request.size() == 3;
    }

    private static void randomMembers(Database db, Request request, Reply reply) {
        if (!hasCount(request)) {
            MemberSet set = open(db, request);
            reply.bulk(set.isEmpty() ? null : set.at(Sample.index(db, set.size())));
            return;
        }
        long count = request.integer(2, -Long.MAX_VALUE, Long.MAX_VALUE);
        MemberSet set = open(db, request);
        reply.array(Sample.size(db, set.size(), count));
        if (count >= set.size()) {
            set.forEach(member -> db.budget().addTo(reply, member));
        } else {
            Sample.forEach(db, set.size(), count, index -> db.budget().addTo(reply, set.at(index)));
        }
    }

    private static DataCommand.Handler show(SetCombination combination) {
        return (db, request, reply) -> {
            MemberReply members = new MemberReply(db.budget(), reply);
            combination.forEach(db, request.from(1), cell -> members.add(Entry.keyIn(cell)));
            members.write(reply);
        };
    }

    private static void countIntersection(Database db, Request request, Reply reply) {
        long keys = request.integer(1, 1, Long.MAX_VALUE, "ERR numkeys should be greater than 0");
        if (keys > request.size() - 2) {
            throw new RespError("ERR Number of keys can't be greater than number of args");
        }
        int afterKeys = 2 + (int) keys;
        long limit = limitOption(request, afterKeys);
        long[] count = {0};
        SetCombination.INTERSECTION.forEach(db, request.parts().subList(2, afterKeys), cell -> ++count[0] != limit);
        reply.integer(count[0]);
    }

    /** Parses {@code [LIMIT limit]}; 0 means none. */
    private static long limitOption(Request request, int at) {
        long limit = 0;
        for (int i = at; i < request.size(); i += 2) {
            if (!request.word(i).equals("limit")) {
                throw RespError.syntax();
            }
            limit = request.integer(i + 1, 0, Long.MAX_VALUE, "ERR LIMIT can't be negative");
        }
        return limit;
    }

    private static DataCommand.Handler store(SetCombination combination) {
        return (db, request, reply) -> {
            Bytes key = request.get(1);
            db.checkSizeLimits(key, 0);
            TreeBuilder builder = new TreeBuilder(db.newTree());
            combination.forEach(db, request.from(2), cell -> builder.add(cell, Bytes.EMPTY));
            Tree result = builder.flush();
            db.replace(key, Type.SET, result);
            if (!result.isEmpty()) {
                db.announce(EventClass.SET, request.word(0), key);
            }
            reply.integer(result.size());
        };
    }

    private static void add(Database db, Request request, Reply reply) {
        request.from(2).forEach(db::checkElementSize);
        MemberSet set = new MemberSet(db.treeToFill(request.get(1), Type.SET));
        reply.integer(changeEach(db, request, set::add, "sadd"));
    }

    private static void remove(Database db, Request request, Reply reply) {
        reply.integer(changeEach(db, request, open(db, request)::remove, "srem"));
    }

    /** Applies a change to each member that the request names, and returns how many of the changes had an effect. */
    private static int changeEach(Database db, Request request, Predicate<Bytes> change, String event) {
        int changed = 0;
        for (Bytes member : request.from(2)) {
            changed += change.test(member) ? 1 : 0;
        }
        if (changed > 0) {
            db.announce(EventClass.SET, event, request.get(1));
        }
        return changed;
    }

    private static void move(Database db, Request request, Reply reply) {
        MemberSet source = open(db, request);
        if (source.isEmpty()) {
            reply.flag(false);
            return;
        }
        MemberSet target = new MemberSet(db.treeToFill(request.get(2), Type.SET));
        Bytes member = request.get(3);
        boolean isMember = source.contains(member);
        if (isMember && !request.get(1).equals(request.get(2))) {
            source.remove(member);
            db.announce(EventClass.SET, "srem", request.get(1));
            db.closeTree(request.get(1));
            if (target.add(member)) {
                db.announce(EventClass.SET, "sadd", request.get(2));
            }
        }
        reply.flag(isMember);
    }

    private static void pop(Database db, Request request, Reply reply) {
        boolean hasCount = hasCount(request);
        long count = hasCount ? request.count(2) : 1;
        MemberSet set = open(db, request);
        if (count > 0 && !set.isEmpty()) {
            db.announce(EventClass.SET, "spop", request.get(1));
        }
        if (!hasCount) {
            reply.bulk(set.isEmpty() ? null : set.removeAt(Sample.index(db, set.size())));
        } else if (count >= set.size()) {
            members(db, request, reply);
            db.deleteAndAnnounce(request.get(1));
        } else {
            reply.set((int) count);
            for (long i = 0; i < count; i++) {
                db.budget().addTo(reply, set.removeAt(Sample.index(db, set.size())));
            }
        }
    }
}
