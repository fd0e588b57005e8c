package io.quorate.kv.resp.program.geo;

import io.quorate.kv.resp.program.wire.Doubles;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** A place on the earth, in degrees. All arithmetic gives the same result on every machine. */
record Point(double longitude, double latitude) {

    static final double LONGITUDE_MAX = 180;

    /** The limit of the Web Mercator projection. */
    static final double LATITUDE_MAX = 85.05112878;

    static final double EARTH_RADIUS_METERS = 6372797.560856;
    static final double RADIANS_OF_DEGREE = Math.PI / 180;

    /** Parses a longitude and the latitude that follows it. */
    static Point parse(Request request, int index) {
        Point point = new Point(request.real(index), request.real(index + 1));
        if (Math.abs(point.longitude) > LONGITUDE_MAX || Math.abs(point.latitude) > LATITUDE_MAX) {
            throw new RespError("ERR invalid longitude,latitude pair "
                    + fixed(point.longitude, 6)
                    + ","
                    + fixed(point.latitude, 6));
        }
        return point;
    }

    /** Formats a number with the given number of decimal places, as C's {@code %f} does. */
    static String fixed(double value, int places) {
        if (Double.isInfinite(value)) {
            return Doubles.format(value);
        }
        return (Double.doubleToLongBits(value) < 0 ? "-" : "")
                + new BigDecimal(Math.abs(value))
                        .setScale(places, RoundingMode.HALF_EVEN)
                        .toPlainString();
    }

    /** The distance on a sphere, by the haversine formula. */
    double metersTo(Point other) {
        double across = StrictMath.sin((radians(other.longitude) - radians(longitude)) / 2);
        if (across == 0) {
            return metersToLatitude(other.latitude);
        }
        double along = StrictMath.sin((radians(other.latitude) - radians(latitude)) / 2);
        double haversine = along * along
                + StrictMath.cos(radians(latitude)) * StrictMath.cos(radians(other.latitude)) * across * across;
        return 2 * EARTH_RADIUS_METERS * StrictMath.asin(Math.min(1, Math.sqrt(haversine)));
    }

    double metersToLatitude(double other) {
        return EARTH_RADIUS_METERS * Math.abs(radians(other) - radians(latitude));
    }

    static double radians(double degrees) {
        return degrees * RADIANS_OF_DEGREE;
    }

    /** Writes both coordinates, each with up to 17 decimal places. */
    void write(Reply reply) {
        reply.array(2);
        for (double coordinate : new double[] {longitude, latitude}) {
            String text = new BigDecimal(coordinate)
                    .setScale(17, RoundingMode.HALF_EVEN)
                    .stripTrailingZeros()
                    .toPlainString();
            reply.real(text);
        }
    }
}
