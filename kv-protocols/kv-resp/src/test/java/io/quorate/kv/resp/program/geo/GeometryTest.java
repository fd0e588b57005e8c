package io.quorate.kv.resp.program.geo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.kv.resp.DecodingClient;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GeometryTest {
    private static final double RADIUS = 6_372_797.560856;

    private final Random random = new Random(1);

    @Test
    void distancesAreThoseOfTheAngleBetweenTwoVectors() {
        for (int i = 0; i < 2_000; i++) {
            Point one = anywhere();
            Point other = switch (i % 4) {
                case 0 -> new Point(one.longitude(), anywhere().latitude());
                case 1 -> new Point(one.longitude() + 1e-5, one.latitude() - 1e-5);
                default -> anywhere();
            };
            assertThat(one.metersTo(other)).isCloseTo(meters(one, other), within(0.001));
        }
    }

    @Test
    void oppositePlacesAreHalfACircleApart() {
        for (int i = 0; i < 2_000; i++) {
            Point one = anywhere();
            assertThat(one.metersTo(new Point(one.longitude() + 180, -one.latitude())))
                    .isCloseTo(Math.PI * RADIUS, within(1.0));
        }
    }

    @Test
    void aStoredPlaceIsWithinHalfAMeterAndKeepsItsScoreWhenAddedAgain() {
        DecodingClient client = new DecodingClient();
        for (int i = 0; i < 200; i++) {
            Point given = anywhere();
            client.expect(1, "geoadd k", given.longitude(), given.latitude(), i);
            List<String> stored = client.flat("geopos k", i);

            assertThat(meters(given, point(stored))).isLessThan(0.5);
            client.expect(0, "geoadd k ch", stored, i);
        }
    }

    @Test
    void aGeohashNamesTheCellThatBisectionFinds() {
        for (int i = 0; i < 500; i++) {
            Point point = anywhere();
            double[][] ranges = {{-180, 180}, {-90, 90}};
            String hash = Cell.geohash(point);
            for (int bit = 0; bit < 50; bit++) {
                int letter = "0123456789bcdefghjkmnpqrstuvwxyz".indexOf(hash.charAt(bit / 5));
                double[] range = ranges[bit % 2];
                range[(letter & (16 >> (bit % 5))) == 0 ? 1 : 0] = (range[0] + range[1]) / 2;
            }
            assertThat(point.longitude()).isBetween(ranges[0][0], ranges[0][1]);
            assertThat(point.latitude()).isBetween(ranges[1][0], ranges[1][1]);
        }
    }

    @ParameterizedTest
    @CsvSource({"179.999, 0", "-179.999, -40", "0, 0", "179.9999999, 66", "-90, 80", "30, 84.9", "-179.9, -84.9"})
    void aSearchReachesAcrossTheEdgesOfTheMap(double longitude, double latitude) {
        DecodingClient client = new DecodingClient();
        Point center = new Point(longitude, latitude);
        Map<String, Double> distances = new HashMap<>();
        for (int i = 0; i < 150; i++) {
            double spread = Math.pow(10, random.nextDouble() * 4 - 3);
            double east = Math.IEEEremainder(longitude + 4 * spread * random.nextGaussian(), 360);
            double north = Math.max(-85, Math.min(85, latitude + spread * random.nextGaussian()));
            client.expect(1, "geoadd k", east, north, "p" + i);
            distances.put("p" + i, meters(center, point(client.flat("geopos k p" + i))));
        }
        for (int radius = 100; radius < 30_000_000; radius *= 2) {
            int limit = radius;
            List<String> inside = distances.keySet().stream()
                    .filter(name -> distances.get(name) <= limit)
                    .sorted(Comparator.comparing(distances::get))
                    .toList();
            client.expect(inside, "geosearch k fromlonlat", longitude, latitude, "byradius", radius, "m asc");
        }
    }

    private Point anywhere() {
        return new Point(random.nextDouble() * 360 - 180, random.nextDouble() * 170 - 85);
    }

    private static Point point(List<String> coordinates) {
        return new Point(Double.parseDouble(coordinates.get(0)), Double.parseDouble(coordinates.get(1)));
    }

    private static double meters(Point one, Point other) {
        double[] a = vector(one);
        double[] b = vector(other);
        double difference = Math.hypot(Math.hypot(a[0] - b[0], a[1] - b[1]), a[2] - b[2]);
        double sum = Math.hypot(Math.hypot(a[0] + b[0], a[1] + b[1]), a[2] + b[2]);
        return 2 * RADIUS * Math.atan2(difference, sum);
    }

    private static double[] vector(Point point) {
        double east = Math.toRadians(point.longitude());
        double north = Math.toRadians(point.latitude());
        return new double[] {Math.cos(north) * Math.cos(east), Math.cos(north) * Math.sin(east), Math.sin(north)};
    }
}
