package io.quorate.kv.resp.program.geo;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.search;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.geo.SearchOptions.Form;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.zset.Addition;
import io.quorate.kv.resp.program.zset.Scored;
import io.quorate.kv.resp.program.zset.SortedSet;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The GEO commands. A place is a member of a sorted set, whose score encodes the place's {@link Cell}. */
public final class GeoCommands {

    /** The cost of computing a distance, or of formatting a place. */
    static final int PLACE_STEPS = 256;

    private GeoCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                read("geodist", -4, GeoCommands::distance),
                read("geopos", -2, ofEachPlace(Point::write, Reply::nilArray)),
                read("geohash", -2, ofEachPlace((point, reply) -> reply.bulk(Cell.geohash(point)), Reply::nil)),
                search("geosearch", -7, Search.command(Form.SEARCH, false)),
                search("georadius_ro", -6, Search.command(Form.RADIUS, false)),
                search("georadiusbymember_ro", -5, Search.command(Form.RADIUS_BY_MEMBER, false)),
                write("geoadd", -5, GeoCommands::add),
                write("geosearchstore", -8, Search.command(Form.SEARCH_AND_STORE, false)),
                write("georadius", -6, Search.command(Form.RADIUS, true)),
                write("georadiusbymember", -5, Search.command(Form.RADIUS_BY_MEMBER, true)));
    }

    private static void add(Database db, Request request, Reply reply) {
        Addition addition = Addition.ofPlaces(request);
        List<Scored> places = new ArrayList<>();
        for (int i = addition.end(); i < request.size(); i += 3) {
            Cell cell = Cell.of(Point.parse(request, i), Cell.FINEST);
            places.add(new Scored(request.get(i + 2), (double) cell.firstScore()));
        }
        addition.apply(db, request.get(1), places, reply);
    }

    private static DataCommand.Handler ofEachPlace(BiConsumer<Point, Reply> ifPresent, Consumer<Reply> ifAbsent) {
        return (db, request, reply) -> {
            SortedSet set = SortedSet.of(db, request.get(1));
            reply.array(request.size() - 2);
            for (Bytes member : request.from(2)) {
                db.budget().spend(PLACE_STEPS);
                set.score(member)
                        .ifPresentOrElse(
                                score -> ifPresent.accept(Cell.pointOf(score), reply), () -> ifAbsent.accept(reply));
                db.budget().checkReplySize(reply.size());
            }
        };
    }

    private static void distance(Database db, Request request, Reply reply) {
        if (request.size() > 5) {
            throw RespError.syntax();
        }
        double unit = request.size() == 5 ? Shape.unit(request, 4) : 1;
        SortedSet set = SortedSet.of(db, request.get(1));
        OptionalDouble from = set.score(request.get(2));
        OptionalDouble to = set.score(request.get(3));
        if (from.isEmpty() || to.isEmpty()) {
            reply.nil();
            return;
        }
        db.budget().spend(PLACE_STEPS);
        reply.bulk(distance(Cell.pointOf(from.getAsDouble()).metersTo(Cell.pointOf(to.getAsDouble())), unit));
    }

    /** Formats a distance in a unit. */
    static String distance(double meters, double unit) {
        return Point.fixed(meters / unit, 4);
    }
}
