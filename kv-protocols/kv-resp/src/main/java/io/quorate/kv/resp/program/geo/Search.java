package io.quorate.kv.resp.program.geo;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Ranking;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.zset.Ranks;
import io.quorate.kv.resp.program.zset.Scored;
import io.quorate.kv.resp.program.zset.SortedSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** One search for the places within a shape. It reads only the cells that overlap the shape. */
final class Search {

    private record Found(Scored place, double meters) {}

    private final Database db;
    private final SearchOptions options;
    private final Ranking<Found> found;

    private Search(Database db, SearchOptions options) {
        this.db = db;
        this.options = options;
        Comparator<Found> nearest = Comparator.comparingDouble(Found::meters);
        Comparator<Found> order = switch (options.order) {
            case NONE -> Comparator.comparingInt(each -> 0);
            case NEAREST_FIRST -> nearest;
            case FARTHEST_FIRST -> nearest.reversed();
        };
        this.found = new Ranking<>(
                db.budget(),
                order,
                each -> each.place().member().size(),
                options.count == 0 ? Long.MAX_VALUE : options.count);
    }

    static DataCommand.Handler command(SearchOptions.Form form, boolean mayStore) {
        return (db, request, reply) -> {
            SortedSet source = SortedSet.of(db, request.get(form.sourceIndex()));
            Search search = new Search(db, new SearchOptions(request, source, form, mayStore));
            search.collect(source);
            Bytes destination = search.options.destination;
            if (destination == null) {
                search.write(reply);
            } else {
                search.store(destination, form.isRadius() ? "georadiusstore" : "geosearchstore", reply);
            }
        };
    }

    private void collect(SortedSet source) {
        for (Cell cell : options.shape.cells(options.center)) {
            if (needsMore()) {
                Ranks ranks = new Ranks(
                        source.countBelow((double) cell.firstScore(), false),
                        source.countBelow((double) cell.endScore(), false));
                source.visit(ranks, false, this::addIfInside);
            }
        }
    }

    private boolean needsMore() {
        return !options.takesAny || found.size() < options.count;
    }

    private boolean addIfInside(Scored place) {
        db.budget().spend(GeoCommands.PLACE_STEPS);
        options.shape
                .metersIfInside(options.center, Cell.pointOf(place.score()))
                .ifPresent(meters -> found.add(new Found(place, meters)));
        return needsMore();
    }

    private void store(Bytes key, String event, Reply reply) {
        List<Scored> members = new ArrayList<>();
        for (Found each : found.sorted()) {
            members.add(
                    options.storesDistance
                            ? new Scored(each.place().member(), each.meters() / options.shape.unit())
                            : each.place());
        }
        SortedSet.store(db, key, members, event);
        reply.integer(members.size());
    }

    private void write(Reply reply) {
        List<Found> places = found.sorted();
        reply.array(places.size());
        for (Found each : places) {
            if (options.details() > 0) {
                reply.array(1 + options.details());
            }
            reply.bulk(each.place().member());
            if (options.withDistance) {
                reply.bulk(GeoCommands.distance(each.meters(), options.shape.unit()));
            }
            if (options.withHash) {
                reply.integer((long) each.place().score());
            }
            if (options.withCoordinates) {
                Cell.pointOf(each.place().score()).write(reply);
            }
            db.budget().spend((long) GeoCommands.PLACE_STEPS * options.details());
            db.budget().checkReplySize(reply.size());
        }
    }
}
