package io.quorate.kv.resp.program.geo;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.ProgramClient;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.Transcript;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GeoCommandsTest {

    private static final Transcript TRANSCRIPT = Transcript.of(GeoCommandsTest.class, "transcript.txt");

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final ProgramClient program = new ProgramClient(frontEnd.node);
    private final Random random = new Random(1);

    @Test
    void answersAsRedis() {
        TRANSCRIPT.check(frontEnd.connect());
    }

    @Test
    void answersAsRedisInResp3() {
        TestFrontEnd.Peer client = frontEnd.connect();
        client.ask("hello 3");
        Transcript.of(GeoCommandsTest.class, "resp3.txt").check(client);
    }

    @Test
    void answersExtremeArgumentsWithoutFailing() {
        TRANSCRIPT.checkExtremeArguments(frontEnd.node);
    }

    private Point near(Point center, double degrees) {
        double longitude = center.longitude() + degrees * (2 * random.nextDouble() - 1);
        double latitude = center.latitude() + degrees * (2 * random.nextDouble() - 1);
        return new Point((longitude + 540) % 360 - 180, Math.max(-85, Math.min(85, latitude)));
    }

    /** Adds places that are named by their indexes, and returns them as they are stored. */
    private List<Point> add(int count, Point center, double degrees) {
        List<Point> places = new ArrayList<>();
        program.fill("geoadd", "g", count, i -> {
            Point point = near(center, degrees);
            places.add(Cell.pointOf((double) Cell.of(point, Cell.FINEST).firstScore()));
            return Stream.of(point.longitude(), point.latitude(), i);
        });
        return places;
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0.001", "13, 52, 1", "179.9, -30, 2", "-100, 70, 5", "20, -81, 1", "0, 0, 80"})
    void findsThePlacesThatACheckOfAllFinds(double longitude, double latitude, double degrees) {
        Point middle = new Point(longitude, latitude);
        List<Point> places = add(500, middle, degrees);
        int found = 0;
        for (int round = 0; round < 40; round++) {
            Point center = near(middle, degrees);
            double width = 100_000 * degrees * random.nextDouble();
            double height = 100_000 * degrees * random.nextDouble();
            boolean isCircle = round % 2 == 0;
            Shape shape = isCircle ? new Shape(true, width, width, 1) : new Shape(false, width / 2, height / 2, 1);
            List<String> inside = IntStream.range(0, places.size())
                    .filter(i -> shape.metersIfInside(center, places.get(i)).isPresent())
                    .mapToObj(Integer::toString)
                    .toList();
            String search = "geosearch g fromlonlat "
                    + center.longitude()
                    + " "
                    + center.latitude()
                    + (isCircle ? " byradius " + width : " bybox " + width + " " + height)
                    + " m";
            assertThat(program.strings((Object[]) search.split(" ", -1)).stream()
                            .sorted())
                    .as(search)
                    .isEqualTo(inside.stream().sorted().toList());
            found += inside.size();
        }
        assertThat(found).isGreaterThan(500);
    }

    @Test
    void countKeepsTheNearestPlaces() {
        add(1_000, new Point(10, 10), 1);
        assertThat(program.strings("georadius", "g", 10, 10, 500, "km", "count", 7))
                .isEqualTo(program.strings("georadius", "g", 10, 10, 500, "km", "asc")
                        .subList(0, 7));
    }

    @Test
    void readsOnlyTheCellsNearItsShape() {
        add(20_000, new Point(10, 10), 10);
        long ofAll = program.steps("georadius_ro", "g", 10, 10, 5_000, "km", "count", 1);
        assertThat(program.steps("georadius_ro", "g", 10, 10, 20, "km")).isLessThan(ofAll / 100);
        assertThat(program.steps("georadius_ro", "g", 10, 10, 5_000, "km", "count", 1, "any"))
                .isLessThan(ofAll / 100);
    }
}
