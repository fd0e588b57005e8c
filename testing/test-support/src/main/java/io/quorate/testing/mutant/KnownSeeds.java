package io.quorate.testing.mutant;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Searches for a world that shows a planted mistake, beginning with the one that showed it before.
 *
 * <p>A test's seeds are in {@code src/test/seeds}, a line for each mistake. Any change of the schedule may outdate
 * them, which only costs time: the search then tries all seeds from 1 on, and writes a corrected file to
 * {@code target/seeds}.
 */
public final class KnownSeeds {

    private static final Map<Class<?>, KnownSeeds> OF_TESTS = new HashMap<>();

    /** A world that fails so would fail with any mistake, and shows none. */
    private static final Pattern NOT_LINKED =
            Pattern.compile("(Linkage|IllegalAccess|NoClassDefFound)Error|not visible from class loader");

    /** The worlds with a mistake. */
    @FunctionalInterface
    public interface Worlds {
        /** Runs the world of a seed, and returns the rule that it breaks. */
        Optional<?> brokenRule(long seed) throws ReflectiveOperationException;
    }

    /** A world that breaks a rule. */
    public record Finding(long seed, String rule) {}

    private final Path corrected;
    private final Map<String, Long> seeds = new TreeMap<>();

    private KnownSeeds(String file) throws IOException {
        corrected = Path.of("target", "seeds", file);
        Path known = Path.of("src", "test", "seeds", file);
        if (Files.exists(known)) {
            for (String line : Files.readAllLines(known)) {
                String[] parts = line.split(" ", 2);
                seeds.put(parts[1], Long.valueOf(parts[0]));
            }
        }
    }

    public static synchronized KnownSeeds of(Class<?> test) throws IOException {
        if (!OF_TESTS.containsKey(test)) {
            OF_TESTS.put(test, new KnownSeeds(test.getSimpleName() + ".txt"));
        }
        return OF_TESTS.get(test);
    }

    /** The seed that has shown a mistake last, or 1. */
    public synchronized long seedOf(String mistake) {
        return seeds.getOrDefault(mistake, 1L);
    }

    /**
     * Finds a mistake.
     *
     * @throws AssertionError if no world up to {@code lastSeed} breaks a rule
     */
    public synchronized Finding find(String mistake, long lastSeed, Worlds worlds)
            throws IOException, ReflectiveOperationException {
        long known = Math.min(seedOf(mistake), lastSeed);
        Optional<Finding> found = run(worlds, known);
        for (long seed = 1; found.isEmpty() && seed <= lastSeed; seed++) {
            found = seed == known ? Optional.empty() : run(worlds, seed);
        }
        Finding finding =
                found.orElseThrow(() -> new AssertionError("none of " + lastSeed + " worlds shows: " + mistake));
        remember(mistake, finding.seed());
        return finding;
    }

    private static Optional<Finding> run(Worlds worlds, long seed) throws ReflectiveOperationException {
        Optional<String> rule = worlds.brokenRule(seed).map(Object::toString);
        if (rule.filter(NOT_LINKED.asPredicate()).isPresent()) {
            throw new AssertionError("the changed classes do not fit those that are not reloaded: " + rule.get());
        }
        return rule.map(broken -> new Finding(seed, broken));
    }

    private void remember(String mistake, Long seed) throws IOException {
        if (!seed.equals(seeds.put(mistake, seed))) {
            Files.createDirectories(corrected.getParent());
            Files.write(
                    corrected,
                    seeds.entrySet().stream()
                            .map(entry -> entry.getValue() + " " + entry.getKey())
                            .toList());
        }
    }
}
