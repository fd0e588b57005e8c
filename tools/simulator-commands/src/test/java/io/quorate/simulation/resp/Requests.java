package io.quorate.simulation.resp;

import io.quorate.testkit.sim.SimRandom;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws the commands of one world from the templates of the {@link Family families}. A word in capitals stands for a
 * random argument, and the words after {@code *} are repeated.
 *
 * <p>Most commands of a world go to one type, so that its values grow to many pages. Members share a long prefix in
 * some worlds, which makes inner pages small and trees deep.
 */
final class Requests {

    private static final int MEMBERS = 400;

    /** A script adds elements only while the model has fewer. */
    private static final int ELEMENTS_MAX = 80;

    private static final int HUGE_ELEMENTS = 600;

    /** No two elements of this size share a page. */
    private static final String PAGE_FILLER = "_".repeat(520);

    private final Model model;
    private final Family favourite;
    private final String padding;
    private final boolean isHuge;

    private SimRandom random;

    /** The elements of the key that the command being drawn has. */
    private List<String> elements = List.of();

    Requests(Model model, long seed) {
        this.model = model;
        this.random = new SimRandom(seed);
        this.favourite = Family.TYPES.get(1 + (int) (seed % (Family.TYPES.size() - 1)));
        this.padding = "_".repeat(random.chance(0.6) ? 250 : 20);
        this.isHuge = hasHugeValue(seed);
    }

    /** Whether a world has a value of more pages than one step of a sweep deletes. */
    static boolean hasHugeValue(long seed) {
        return seed % 20 == 15;
    }

    /** A command that makes such a value. */
    static Command hugeList() {
        String last = Integer.toString(HUGE_ELEMENTS);
        return Command.of("eval", Scripts.TEXTS.get("REPEAT"), "0", "1", last, "rpush", "long", PAGE_FILLER);
    }

    String anyKey(SimRandom numbers) {
        Family family = numbers.chance(0.6) ? favourite : Family.TYPES.get(numbers.below(Family.TYPES.size()));
        return family.keyPrefix() + numbers.below(3);
    }

    List<String> next(SimRandom numbers, int database) {
        random = numbers;
        if (random.chance(0.06) && elementCount() < ELEMENTS_MAX) {
            return growth(database);
        }
        double choice = random.nextDouble();
        Family family = favourite;
        if (choice < 0.1) {
            family = KeyCommands.FAMILY;
        } else if (choice < 0.13) {
            family = Scripts.FAMILY;
        } else if (choice < 0.35) {
            family = pick(Family.TYPES);
        }
        return fill(pick(family.templates()), family, database);
    }

    private int elementCount() {
        return IntStream.range(0, Model.DATABASES)
                .flatMap(i -> model.keys(i).values().stream()
                        .mapToInt(held -> held.value().elements().size()))
                .sum();
    }

    private List<String> growth(int database) {
        int first = random.below(MEMBERS);
        String template = favourite.growth();
        int count = 20 + random.below(80);
        if (isHuge) {
            template = template.replace("VALUE", PAGE_FILLER);
            count = HUGE_ELEMENTS;
        }
        return fill("eval REPEAT 0 " + first + " " + (first + count) + " " + template, favourite, database);
    }

    private List<String> fill(String template, Family family, int database) {
        String key = keyOf(family);
        Model.Held held = model.keys(database).get(key);
        elements = held == null ? List.of() : held.value().elements();
        String[] parts = template.split(" \\* ", 2);
        String repeated = parts.length == 1 ? "" : (" " + parts[1]).repeat(1 + random.below(5));
        return Stream.of((parts[0] + repeated).split(" ", -1))
                .map(word -> word.equals("KEY") ? key : argument(word, family))
                .toList();
    }

    private String keyOf(Family family) {
        if (random.chance(0.04)) {
            return anyKey(random);
        }
        Family owner = family.keyPrefix().isEmpty() ? favourite : family;
        return owner.keyPrefix() + (random.chance(0.7) ? 0 : random.below(3));
    }

    private String argument(String word, Family family) {
        return switch (word) {
            case "OTHER" -> keyOf(family);
            case "ANY" -> anyKey(random);
            case "NEW" -> padding + random.below(MEMBERS);
            case "NTH" -> padding + "#";
            case "OLD" -> elements.isEmpty() ? argument("NEW", family) : pick(elements);
            case "EARLY" -> elements.isEmpty() ? "0-1" : id(elements.get(random.below(Math.min(12, elements.size()))));
            case "ID" -> id(argument("OLD", family));
            case "VALUE" -> "_".repeat(random.chance(0.03) ? 1_200 : random.below(200)) + "v" + random.below(99);
            case "VALUE#" -> argument("VALUE", family) + "#";
            case "COUNT" -> Integer.toString(1 + random.below(9));
            case "SIGNED" -> Long.toString(random.between(-4, 9));
            case "INDEX" -> Long.toString(random.between(-2L - elements.size(), 1L + elements.size()));
            case "MILLIS" -> Integer.toString(1 + random.below(random.chance(0.5) ? 100 : 2_000));
            case "DATABASE" -> Integer.toString(random.below(Model.DATABASES));
            case "GROUP" -> random.chance(0.8) ? "group" : "other";
            case "CONSUMER" -> padding + random.below(3);
            case "AUTO" -> "*";
            default -> Scripts.TEXTS.getOrDefault(word, word);
        };
    }

    private static String id(String element) {
        return element.matches("\\d+-\\d+") ? element : "0-1";
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.below(choices.size()));
    }
}
