package io.quorate.kv.resp.program.geo;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.zset.SortedSet;
import org.jspecify.annotations.Nullable;

/** The arguments of GEOSEARCH, GEORADIUS and their variants. */
final class SearchOptions {

    /** The forms of the commands, which differ in their positional arguments. */
    enum Form {
        RADIUS,
        RADIUS_BY_MEMBER,
        SEARCH,
        SEARCH_AND_STORE;

        int sourceIndex() {
            return this == SEARCH_AND_STORE ? 2 : 1;
        }

        boolean isRadius() {
            return this == RADIUS || this == RADIUS_BY_MEMBER;
        }
    }

    enum Order {
        NONE,
        NEAREST_FIRST,
        FARTHEST_FIRST
    }

    /** Placeholders for the arguments that are not parsed when the source key does not exist. */
    private static final Point NO_CENTER = new Point(0, 0);

    private static final Shape NO_SHAPE = new Shape(true, 0, 0, 1);

    Point center = NO_CENTER;
    Shape shape = NO_SHAPE;
    Order order = Order.NONE;

    /** The number of places to return; 0 for all. */
    long count;

    /** Whether the search stops as soon as it has found {@code count} places (the option ANY). */
    boolean takesAny;

    boolean withDistance;
    boolean withHash;
    boolean withCoordinates;

    @Nullable
    Bytes destination;

    boolean storesDistance;

    private final Request request;
    private final SortedSet source;
    private final Form form;
    private String centerOption = "";
    private String shapeOption = "";

    /**
     * Parses a request.
     *
     * @param mayStore whether the options STORE and STOREDIST may name a key
     */
    SearchOptions(Request request, SortedSet source, Form form, boolean mayStore) {
        this.request = request;
        this.source = source;
        this.form = form;
        for (int i = parseFixedArguments(); i < request.size(); i++) {
            i += parseOption(i, mayStore);
        }
        check();
        if (count > 0 && order == Order.NONE && !takesAny) {
            order = Order.NEAREST_FIRST;
        }
    }

    /** Parses the positional arguments, and returns the index of the first option. */
    private int parseFixedArguments() {
        if (form == Form.RADIUS) {
            center = Point.parse(request, 2);
            shape = Shape.circle(request, 4);
            return 6;
        }
        if (form == Form.RADIUS_BY_MEMBER) {
            center = placeOfMember(2);
            shape = source.isEmpty() ? NO_SHAPE : Shape.circle(request, 3);
            return 5;
        }
        destination = form == Form.SEARCH_AND_STORE ? request.get(1) : null;
        return form.sourceIndex() + 1;
    }

    private Point placeOfMember(int index) {
        if (source.isEmpty()) {
            return NO_CENTER;
        }
        return Cell.pointOf(source.score(request.get(index))
                .orElseThrow(() -> new RespError("ERR could not decode requested zset member")));
    }

    /** Parses the option at an index, and returns the number of its arguments. */
    private int parseOption(int index, boolean mayStore) {
        String option = request.word(index);
        switch (option) {
            case "withdist" -> withDistance = true;
            case "withhash" -> withHash = true;
            case "withcoord" -> withCoordinates = true;
            case "any" -> takesAny = true;
            case "asc" -> order = Order.NEAREST_FIRST;
            case "desc" -> order = Order.FARTHEST_FIRST;
            case "count" -> {
                count = request.integer(index + 1);
                if (count <= 0) {
                    throw new RespError("ERR COUNT must be > 0");
                }
                return 1;
            }
            case "store", "storedist" -> {
                storesDistance = option.equals("storedist");
                if (storesDistance && form == Form.SEARCH_AND_STORE) {
                    return 0;
                }
                require(mayStore);
                destination = request.get(index + 1);
                return 1;
            }
            default -> {
                require(!form.isRadius());
                return option.startsWith("from") ? parseCenter(option, index) : parseShape(option, index);
            }
        }
        return 0;
    }

    private int parseCenter(String option, int index) {
        boolean isMember = option.equals("frommember");
        int arguments = isMember ? 1 : 2;
        require(isMember || option.equals("fromlonlat"));
        require(index + arguments < request.size());
        require(centerOption.isEmpty() || centerOption.equals(option));
        centerOption = option;
        center = isMember ? placeOfMember(index + 1) : Point.parse(request, index + 1);
        return arguments;
    }

    private int parseShape(String option, int index) {
        boolean isCircle = option.equals("byradius");
        int arguments = isCircle ? 2 : 3;
        require(isCircle || option.equals("bybox"));
        require(index + arguments < request.size());
        require(shapeOption.isEmpty() || shapeOption.equals(option));
        shapeOption = option;
        shape = isCircle ? Shape.circle(request, index + 1) : Shape.box(request, index + 1);
        return arguments;
    }

    private static void require(boolean isValid) {
        if (!isValid) {
            throw RespError.syntax();
        }
    }

    /** The number of values that a reply has for each place, besides its name. */
    int details() {
        return (withDistance ? 1 : 0) + (withHash ? 1 : 0) + (withCoordinates ? 1 : 0);
    }

    private void check() {
        if (destination != null && details() > 0) {
            throw new RespError("ERR "
                    + (form.isRadius() ? "STORE option in GEORADIUS" : "GEOSEARCHSTORE")
                    + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
        }
        if (!form.isRadius() && centerOption.isEmpty()) {
            throw new RespError("ERR exactly one of FROMMEMBER or FROMLONLAT can be specified for " + request.text(0));
        }
        if (!form.isRadius() && shapeOption.isEmpty()) {
            throw new RespError("ERR exactly one of BYRADIUS and BYBOX can be specified for " + request.text(0));
        }
        if (takesAny && count == 0) {
            throw new RespError("ERR the ANY argument requires COUNT argument");
        }
    }
}
