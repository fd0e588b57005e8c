package io.quorate.kv.resp.program.pubsub;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Permit;
import io.quorate.kv.resp.program.wire.Glob;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** PUBSUB, and the command with which a front end reports its numbers of subscribers. */
public final class CountCommands {

    private static final Bytes ANY = Text.bytes("*");

    private record Count(SubscriptionKind kind, Bytes name, long subscribers) {}

    private CountCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                DataCommand.write("client|count", -3, CountCommands::set),
                DataCommand.search("pubsub|channels", -2, names(SubscriptionKind.CHANNEL)),
                DataCommand.search("pubsub|shardchannels", -2, names(SubscriptionKind.SHARD_CHANNEL)),
                DataCommand.read("pubsub|numsub", -2, counts(SubscriptionKind.CHANNEL)),
                DataCommand.read("pubsub|shardnumsub", -2, counts(SubscriptionKind.SHARD_CHANNEL)),
                DataCommand.search("pubsub|numpat", 2, CountCommands::patterns));
    }

    /** {@code CLIENT COUNT enrolment [kind name subscribers]...}. */
    private static void set(Database db, Request request, Reply reply) {
        StoredCounts stored = new StoredCounts(db);
        long enrolment = stored.roster().require(request);
        List<Count> counts = new ArrayList<>();
        for (int i = 3; i < request.size(); i += 3) {
            counts.add(new Count(
                    SubscriptionKind.ofLetter(request.text(i)),
                    request.get(i + 1),
                    request.integer(i + 2, 0, Integer.MAX_VALUE)));
        }
        counts.forEach(each -> stored.set(enrolment, each.kind(), each.name(), each.subscribers()));
        reply.ok();
    }

    /** The glob pattern of PUBSUB CHANNELS or SHARDCHANNELS. */
    public static Bytes patternOf(Request request) {
        if (request.size() > 3) {
            throw new RespError("ERR unknown subcommand or wrong number of arguments for '"
                    + request.excerpt(1)
                    + "'. Try PUBSUB HELP.");
        }
        return request.size() == 3 ? request.get(2) : ANY;
    }

    private static DataCommand.Handler names(SubscriptionKind kind) {
        return (db, request, reply) -> {
            Glob glob = new Glob(patternOf(request), db.budget()::spend);
            Set<Bytes> names = new StoredCounts(db).names(kind, name -> maySee(db, name) && glob.matches(name));
            reply.array(names.size());
            names.forEach(name -> db.budget().addTo(reply, name));
        };
    }

    private static DataCommand.Handler counts(SubscriptionKind kind) {
        return (db, request, reply) -> {
            StoredCounts stored = new StoredCounts(db);
            reply.array(2 * (request.size() - 2));
            request.from(2)
                    .forEach(name -> reply.bulk(name).integer(maySee(db, name) ? stored.subscribers(kind, name) : 0));
        };
    }

    private static void patterns(Database db, Request request, Reply reply) {
        Permit permit = db.all().permit();
        reply.integer(new StoredCounts(db)
                .names(SubscriptionKind.PATTERN, name -> permit == null || permit.coversPattern(name))
                .size());
    }

    private static boolean maySee(Database db, Bytes channel) {
        Permit permit = db.all().permit();
        return permit == null || permit.maySee(channel);
    }
}
