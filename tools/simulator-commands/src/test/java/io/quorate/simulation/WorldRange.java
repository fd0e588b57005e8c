package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.soak.Seeds;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;

/** The worlds of the seeds from 1 on that a test runs. */
final class WorldRange {

    static final boolean IS_SOAK = Boolean.getBoolean("quorate.soak");

    private static final int FURTHER_WORLDS_MAX = 100;

    private WorldRange() {}

    /** The number of worlds: that of a property, or else the one for the kind of run. */
    static int size(String property, int usual, int inSoak) {
        return Integer.getInteger(property, IS_SOAK ? inSoak : usual);
    }

    /**
     * Runs a number of worlds, and further ones until each case has occurred.
     *
     * @param world checks the world of a seed, and returns the cases that occurred in it
     * @return all cases that occurred
     */
    static Set<String> reach(Seeds seeds, int worlds, LongFunction<Collection<String>> world, String... cases) {
        Set<String> seen = new TreeSet<>();
        seeds.each(worlds, first -> seen.addAll(world.apply(first)));
        long seed = worlds;
        while (!seen.containsAll(List.of(cases)) && seed < worlds + FURTHER_WORLDS_MAX) {
            seen.addAll(world.apply(++seed));
        }
        System.out.println(seed + " worlds: " + seen);
        assertThat(seen).contains(cases);
        return seen;
    }
}
