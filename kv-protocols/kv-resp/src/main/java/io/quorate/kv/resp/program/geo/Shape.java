package io.quorate.kv.resp.program.geo;

import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.LinkedHashSet;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * A circle or a box that a search covers, without its center.
 *
 * @param halfWidth the radius, or half of the box's width, in the client's unit of distance
 * @param unit the length of that unit in meters
 */
record Shape(boolean isCircle, double halfWidth, double halfHeight, double unit) {

    /** Half of the equator in the Web Mercator projection. */
    private static final double HALF_EQUATOR_METERS = 20037726.37;

    /** The steps east and north to a cell's neighbours, in the order in which Redis reads them. */
    private static final int[][] NEIGHBOURS = {
        {0, 0}, {0, 1}, {0, -1}, {1, 0}, {-1, 0}, {1, 1}, {-1, 1}, {1, -1}, {-1, -1}
    };

    /** Parses a radius and its unit. */
    static Shape circle(Request request, int index) {
        double radius = request.real(index, "ERR need numeric radius");
        if (radius < 0) {
            throw new RespError("ERR radius cannot be negative");
        }
        return new Shape(true, radius, radius, unit(request, index + 1));
    }

    /** Parses a width, a height and their unit. */
    static Shape box(Request request, int index) {
        double width = request.real(index, "ERR need numeric width");
        double height = request.real(index + 1, "ERR need numeric height");
        if (width < 0 || height < 0) {
            throw new RespError("ERR height or width cannot be negative");
        }
        return new Shape(false, width / 2, height / 2, unit(request, index + 2));
    }

    /** Parses a unit, and returns its length in meters. */
    static double unit(Request request, int index) {
        return switch (request.word(index)) {
            case "m" -> 1;
            case "km" -> 1000;
            case "ft" -> 0.3048;
            case "mi" -> 1609.34;
            default -> throw new RespError("ERR unsupported unit provided. please use M, KM, FT, MI");
        };
    }

    /** The distance of a point from the center; empty if the point is outside. */
    OptionalDouble metersIfInside(Point center, Point point) {
        if (isCircle) {
            double meters = center.metersTo(point);
            return meters > halfWidth * unit ? OptionalDouble.empty() : OptionalDouble.of(meters);
        }
        boolean isOutside = point.metersToLatitude(center.latitude()) > halfHeight * unit
                || point.metersTo(new Point(center.longitude(), point.latitude())) > halfWidth * unit;
        return isOutside ? OptionalDouble.empty() : OptionalDouble.of(center.metersTo(point));
    }

    /** The cells to search: the center's cell, and those of its neighbours that overlap the shape. */
    Set<Cell> cells(Point center) {
        double latitudes = halfHeight * unit / Point.EARTH_RADIUS_METERS / Point.RADIANS_OF_DEGREE;
        double south = center.latitude() - latitudes;
        double north = center.latitude() + latitudes;
        double longitudes = halfWidth
                * unit
                / Point.EARTH_RADIUS_METERS
                / StrictMath.cos(Point.radians(center.latitude() < 0 ? south : north))
                / Point.RADIANS_OF_DEGREE;
        double west = center.longitude() - longitudes;
        double east = center.longitude() + longitudes;

        Cell middle = Cell.of(center, level(center));
        if (middle.level() > 1
                && (middle.moved(0, 1).north() < north
                        || middle.moved(0, -1).south() > south
                        || middle.moved(1, 0).east() < east
                        || middle.moved(-1, 0).west() > west)) {
            middle = Cell.of(center, middle.level() - 1);
        }
        Set<Cell> cells = new LinkedHashSet<>();
        for (int[] step : NEIGHBOURS) {
            boolean isBeyond = (step[0] > 0 && middle.east() > east)
                    || (step[0] < 0 && middle.west() < west)
                    || (step[1] > 0 && middle.north() > north)
                    || (step[1] < 0 && middle.south() < south);
            if (!isBeyond || middle.level() == 1) {
                cells.add(middle.moved(step[0], step[1]));
            }
        }
        return cells;
    }

    /**
     * The grid level whose cells are about as large as the shape. It depends on the latitude, since cells get narrower
     * towards the poles.
     */
    private int level(Point center) {
        double meters = unit * (isCircle ? halfWidth : Math.sqrt(halfWidth * halfWidth + halfHeight * halfHeight));
        if (meters == 0) {
            return Cell.FINEST;
        }
        double latitude = Math.abs(center.latitude());
        int level = -1 - (latitude > 66 ? 1 : 0) - (latitude > 80 ? 1 : 0);
        for (; meters < HALF_EQUATOR_METERS && level < Cell.FINEST; meters *= 2) {
            level++;
        }
        return Math.max(1, level);
    }
}
