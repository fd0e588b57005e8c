package io.quorate.kv.resp.command;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Makes inline requests from the syntax that {@code COMMAND DOCS} reports. Most arguments suit their place; the others
 * are any of the {@link Words}.
 */
public final class CommandSamples {

    private final Random random = new Random(1);

    /** The names of all commands, with a bar before a subcommand. */
    public static List<String> names() {
        return List.copyOf(CommandDoc.ALL.keySet());
    }

    /** The names and options of all commands, each between spaces. */
    public static List<String> keywords() {
        return CommandDoc.ALL.values().stream()
                .flatMap(doc ->
                        Stream.concat(Stream.of(doc.name().replace('|', ' ')), tokens(Argument.parse(doc.syntax()))))
                .distinct()
                .map(word -> " " + word + " ")
                .toList();
    }

    private static Stream<String> tokens(List<Argument> arguments) {
        return arguments.stream().flatMap(each -> Stream.concat(Stream.of(each.token()), tokens(each.parts())));
    }

    /** Lines with different requests of one command. */
    public String lines(String name, int count) {
        CommandDoc doc = CommandDoc.ALL.get(name);
        List<Argument> syntax = Argument.parse(doc.syntax());
        return Stream.generate(() -> line(doc, syntax)).limit(count).distinct().collect(joining("\n", "", "\n"));
    }

    /**
     * Lines with the required arguments of a command, whose integers are the indexes around the ends of a key with
     * three elements. Empty if it has no integer.
     */
    public static Optional<String> atEdges(String name) {
        CommandDoc doc = CommandDoc.ALL.get(name);
        List<String> words = new ArrayList<>(List.of(name.replace('|', ' ')));
        for (Argument argument : Argument.parse(doc.syntax())) {
            if (!argument.flags().contains("optional")) {
                boolean isIndex = argument.type().equals("integer");
                words.add(isIndex ? "INDEX" : suitable(argument, doc.group()).get(0));
            }
        }
        String line = String.join(" ", words) + "\n";
        return Optional.of(Stream.of("3", "-4", "2", "-3")
                        .map(index -> line.replace("INDEX", index))
                        .collect(joining()))
                .filter(any -> words.contains("INDEX"));
    }

    private String line(CommandDoc doc, List<Argument> syntax) {
        List<String> words = new ArrayList<>(List.of(doc.name().replace('|', ' ')));
        // One number for all repetitions, so that it agrees with the number of keys.
        int repeats = 1 + random.nextInt(2);
        syntax.forEach(argument -> add(argument, doc.group(), repeats, words));
        return String.join(" ", words);
    }

    private void add(Argument argument, String group, int repeats, List<String> words) {
        if (argument.flags().contains("optional") && random.nextBoolean()) {
            return;
        }
        if (!argument.token().isEmpty()) {
            words.add(argument.token());
        }
        for (int left = argument.flags().contains("multiple") ? repeats : 1; left > 0; left--) {
            switch (argument.type()) {
                case "pure-token" -> {}
                case "oneof" -> add(pick(argument.parts()), group, repeats, words);
                case "block" -> argument.parts().forEach(part -> add(part, group, repeats, words));
                default -> words.add(value(argument, group, repeats));
            }
        }
    }

    private String value(Argument argument, String group, int repeats) {
        if (random.nextInt(12) == 0) {
            return Words.placeholder(random.nextInt(Words.COUNT));
        }
        return argument.name().equals("numkeys") ? Integer.toString(repeats) : pick(suitable(argument, group));
    }

    private static List<String> suitable(Argument argument, String group) {
        return switch (argument.type()) {
            case "key" -> Words.keysOf(group);
            case "integer" -> Words.INTEGERS;
            default ->
                switch (argument.name()) {
                    case "id", "last-id", "start", "end", "threshold" ->
                        group.equals("stream") ? Words.IDS : Words.BOUNDS;
                    case "min", "max", "stop" -> Words.BOUNDS;
                    case "amount", "score", "weight", "timeout" -> Words.REALS;
                    case "longitude", "latitude", "radius", "width", "height" -> Words.REALS;
                    case "pattern" -> Words.PATTERNS;
                    case "offset" -> Words.INTEGERS;
                    case "group" -> List.of("g");
                    case "unit" -> List.of("km");
                    case "operator" -> List.of("~", "=");
                    case "type" -> List.of("u8", "i64", "u63", "zset");
                    default -> Words.MEMBERS;
                };
        };
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
