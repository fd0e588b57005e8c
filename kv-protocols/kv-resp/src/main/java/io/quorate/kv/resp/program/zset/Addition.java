package io.quorate.kv.resp.program.zset;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.EventClass;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The options of ZADD and GEOADD, which decide whether and how each member is added or updated. */
public final class Addition {

    private enum Option {
        NX,
        XX,
        CH,
        GT,
        LT,
        INCR
    }

    private static final Map<String, Option> OF_GEOADD = Map.of("nx", Option.NX, "xx", Option.XX, "ch", Option.CH);
    private static final Map<String, Option> OF_ZADD = Stream.of(Option.values())
            .collect(Collectors.toUnmodifiableMap(each -> each.name().toLowerCase(Locale.ROOT), each -> each));

    private final Set<Option> options = EnumSet.noneOf(Option.class);

    /** The index of the first argument after the options. */
    private int end = 2;

    private Addition(Request request, Map<String, Option> known) {
        for (; end < request.size(); end++) {
            Option option = known.get(request.word(end));
            if (option == null) {
                break;
            }
            options.add(option);
        }
    }

    /** Parses the options of GEOADD, and checks that triples follow them. */
    public static Addition ofPlaces(Request request) {
        Addition addition = new Addition(request, OF_GEOADD);
        if (!addition.isFollowedBy(3, request) || addition.has(Option.NX, Option.XX)) {
            throw RespError.syntax();
        }
        return addition;
    }

    /** Runs ZADD, or ZINCRBY, which implies the option INCR. */
    static DataCommand.Handler command(boolean increments) {
        return (db, request, reply) -> {
            Addition addition = new Addition(request, OF_ZADD);
            if (increments) {
                addition.options.add(Option.INCR);
            }
            addition.check(request);
            List<Scored> members = new ArrayList<>((request.size() - addition.end) / 2);
            for (int i = addition.end; i < request.size(); i += 2) {
                members.add(new Scored(request.get(i + 1), request.real(i)));
            }
            addition.apply(db, request.get(1), members, reply);
        };
    }

    /** The index of the first argument after the options. */
    public int end() {
        return end;
    }

    private boolean isFollowedBy(int groupSize, Request request) {
        return end < request.size() && (request.size() - end) % groupSize == 0;
    }

    private boolean has(Option one, Option other) {
        return options.contains(one) && options.contains(other);
    }

    private void check(Request request) {
        if (!isFollowedBy(2, request)) {
            throw RespError.syntax();
        }
        if (has(Option.NX, Option.XX)) {
            throw new RespError("ERR XX and NX options at the same time are not compatible");
        }
        if (has(Option.GT, Option.LT) || has(Option.NX, Option.GT) || has(Option.NX, Option.LT)) {
            throw new RespError("ERR GT, LT, and/or NX options at the same time are not compatible");
        }
        if (options.contains(Option.INCR) && request.size() - end > 2) {
            throw new RespError("ERR INCR option supports a single increment-element pair");
        }
    }

    /** Adds or updates members in their order, and writes the reply. */
    public void apply(Database db, Bytes key, List<Scored> members, Reply reply) {
        SortedSet set = SortedSet.toFill(db, key);
        members.forEach(each -> db.checkElementSize(each.member()));
        long sizeBefore = set.size();
        long changed = 0;
        OptionalDouble score = OptionalDouble.empty();
        for (Scored each : members) {
            OptionalDouble old = set.score(each.member());
            score = newScore(old, each.score());
            if (score.isPresent() && (old.isEmpty() || old.getAsDouble() != score.getAsDouble())) {
                set.put(each.member(), score.getAsDouble());
                changed++;
            }
        }
        boolean increments = options.contains(Option.INCR);
        if (changed > 0) {
            db.announce(EventClass.ZSET, increments ? "zincr" : "zadd", key);
        }
        if (increments) {
            score.ifPresentOrElse(sum -> Scored.writeScore(db.budget(), reply, sum), reply::nil);
        } else {
            reply.integer(options.contains(Option.CH) ? changed : set.size() - sizeBefore);
        }
    }

    /** The new score of a member; empty if an option prevents the change. */
    private OptionalDouble newScore(OptionalDouble old, double given) {
        if (options.contains(old.isPresent() ? Option.NX : Option.XX)) {
            return OptionalDouble.empty();
        }
        if (old.isEmpty()) {
            return OptionalDouble.of(given);
        }
        double score = options.contains(Option.INCR) ? old.getAsDouble() + given : given;
        if (Double.isNaN(score)) {
            throw new RespError("ERR resulting score is not a number (NaN)");
        }
        boolean isRefused = (options.contains(Option.GT) && score <= old.getAsDouble())
                || (options.contains(Option.LT) && score >= old.getAsDouble());
        return isRefused ? OptionalDouble.empty() : OptionalDouble.of(score);
    }
}
