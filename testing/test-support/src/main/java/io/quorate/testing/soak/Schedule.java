package io.quorate.testing.soak;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingDouble;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;

/**
 * Divides the time. The fuzz targets together get half as much as the worlds. A test with cases gets the square root of
 * their number in shares, and any other test one share. Within a module the order is random, so that short soaks do not
 * all leave out the same kinds.
 */
final class Schedule {

    /** A shorter search would do little but start, and replay its known inputs. */
    private static final Duration SEARCH_MIN = Duration.ofMinutes(1);

    /** The shares of the kinds whose module has not had its turn yet, or has it now. */
    private final Map<Kind, Double> shares = new LinkedHashMap<>();

    private final Map<Kind, Duration> spent = new HashMap<>();

    Schedule(List<Kind> kinds, Random random) {
        List<Kind> shuffled = new ArrayList<>(kinds);
        Collections.shuffle(shuffled, random);
        Map<String, Long> cases = kinds.stream().collect(groupingBy(Kind::test, counting()));
        shuffled.forEach(kind -> shares.put(kind, 1 / Math.sqrt(cases.getOrDefault(kind.test(), 1L))));
        double ofWorlds = sum(kind -> !kind.isFuzzTarget());
        double ofTargets = sum(Kind::isFuzzTarget);
        if (ofWorlds > 0) {
            shares.replaceAll((kind, share) -> kind.isFuzzTarget() ? ofWorlds / 2 / ofTargets : share);
        }
    }

    /**
     * The modules in the order of their turns. A late end shortens the later turns, so the small ones come first, and
     * the searches, which end latest, last.
     */
    List<String> modules() {
        return shares.keySet().stream()
                .sorted(comparing(Kind::isFuzzTarget).thenComparingDouble(kind -> shareOf(kind.module())))
                .map(Kind::module)
                .distinct()
                .toList();
    }

    private double shareOf(String module) {
        return sum(kind -> kind.module().equals(module));
    }

    /** A module's part of the time that is left for it and the later ones. */
    Duration timeOf(String module, Duration left) {
        double part = shareOf(module) / sum(kind -> true);
        return Duration.ofMillis((long) (left.toMillis() * part));
    }

    /** The kind that has had the least of its share. A fuzz target has a single search. */
    Optional<Kind> next(String module) {
        return shares.keySet().stream()
                .filter(kind -> kind.module().equals(module))
                .min(comparingDouble(
                        kind -> spent.getOrDefault(kind, Duration.ZERO).toNanos() / shares.getOrDefault(kind, 1.0)));
    }

    /** How long a fuzz target searches, given the time that its module has left. */
    Duration searchTimeOf(Kind target, Duration left) {
        long targets = shares.keySet().stream()
                .filter(k -> k.module().equals(target.module()))
                .count();
        return left.dividedBy(Math.max(1, Math.min(targets, left.dividedBy(SEARCH_MIN))));
    }

    void charge(Kind kind, Duration time) {
        spent.merge(kind, time, Duration::plus);
        if (kind.isFuzzTarget()) {
            shares.remove(kind);
        }
    }

    void endTurnOf(String module) {
        shares.keySet().removeIf(kind -> kind.module().equals(module));
    }

    private double sum(Predicate<Kind> isCounted) {
        return shares.entrySet().stream()
                .filter(share -> isCounted.test(share.getKey()))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }
}
