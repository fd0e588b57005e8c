package io.quorate.simulation.compare;

import io.quorate.testkit.race.Course;
import io.quorate.testkit.race.Course.What;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** The built-in scenarios. */
final class Courses {

    private Courses() {}

    /** By their names. */
    static Map<String, Course> all() {
        Map<String, Course> courses = new LinkedHashMap<>();
        courses.put("plain", Course.of(3));
        courses.put("loss", Course.of(3).losing(0.02));
        courses.put("slow-leader-disk", Course.of(3).slowDisks(20, 1));
        courses.put("four-nodes", Course.of(4).far(20, 3, 4));
        courses.put("slow-three-of-five", Course.of(5).slowDisks(50, 3).far(40, 4, 5));
        courses.put("fail-over", Course.of(3).then(3_000, What.DIES, 0));
        courses.put("fail-over-silent", Course.of(3).then(3_000, What.FALLS_SILENT, 0));
        courses.put(
                "far-behind",
                Course.of(3)
                        .then(1_000, What.DIES, 3)
                        .then(6_000, What.STARTS, 3)
                        .then(6_010, What.DIES, 2));
        courses.put("replace-all", Course.of(6).voting(3).then(3_000, What.REPLACES, 0));
        Course far = Course.of(3).far(20, 1, 2, 3).then(1_000, What.DIES, 0);
        courses.put("fail-over-far", far.lasting(Duration.ofSeconds(3), Duration.ofMillis(1)));
        courses.put("fail-over-full-window", far.lasting(Duration.ofSeconds(3), Duration.ofNanos(11_000)));
        courses.put(
                "reads-without-leader",
                Course.of(3)
                        .reading(3)
                        .lasting(Duration.ofSeconds(10), Duration.ofSeconds(10))
                        .then(3_000, What.FALLS_SILENT, 0));
        courses.put("reads-and-writes-without-leader", Course.of(3).reading(3).then(3_000, What.FALLS_SILENT, 0));
        return courses;
    }
}
