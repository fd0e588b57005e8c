package io.quorate.kv.resp.command;

import io.quorate.kv.resp.program.wire.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An argument as COMMAND DOCS describes it. Interactive clients build their hints from these.
 *
 * @param token the keyword that precedes its value; empty for none
 * @param parts the nested arguments of a {@code block} or {@code oneof}
 */
record Argument(String name, String type, String token, List<String> flags, List<Argument> parts) {

    /** Parses the syntax that {@code commands.txt} describes. */
    static List<Argument> parse(String syntax) {
        return sequence(Pattern.compile("[\\w#@=-]+|\\.{3}|\\S")
                .matcher(syntax)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(ArrayDeque::new)));
    }

    private static List<Argument> sequence(Deque<String> words) {
        List<Argument> arguments = new ArrayList<>();
        while (!words.isEmpty() && !"|])".contains(words.getFirst())) {
            String word = words.removeFirst();
            arguments.add(
                    switch (word) {
                        case "[" -> group(words).with("optional");
                        case "(" -> group(words);
                        case "..." -> arguments.remove(arguments.size() - 1).with("multiple");
                        default -> single(word);
                    });
        }
        return arguments;
    }

    private static Argument group(Deque<String> words) {
        List<Argument> choices = new ArrayList<>();
        do {
            choices.add(joined("block", sequence(words)));
        } while (words.removeFirst().equals("|"));
        return joined("oneof", choices);
    }

    private static Argument joined(String type, List<Argument> parts) {
        String name = parts.stream().map(Argument::name).collect(Collectors.joining("_"));
        return parts.size() == 1 ? parts.get(0) : new Argument(name, type, "", List.of(), parts);
    }

    private static Argument single(String word) {
        int equals = word.indexOf('=');
        String value = word.substring(equals + 1);
        if (Character.isUpperCase(value.charAt(0))) {
            return new Argument(word.toLowerCase(Locale.ROOT), "pure-token", word, List.of(), List.of());
        }
        String type = switch (value.charAt(0)) {
            case '@' -> "key";
            case '#' -> "integer";
            default -> "string";
        };
        return new Argument(
                type.equals("string") ? value : value.substring(1),
                type,
                word.substring(0, Math.max(0, equals)),
                List.of(),
                List.of());
    }

    private Argument with(String flag) {
        return new Argument(
                name,
                type,
                token,
                Stream.concat(Stream.of(flag), flags.stream()).toList(),
                parts);
    }

    /** Writes the field {@code arguments} of a map, unless there are none. */
    static void writeAll(List<Argument> arguments, Reply reply) {
        if (!arguments.isEmpty()) {
            reply.bulk("arguments").array(arguments.size());
            arguments.forEach(argument -> argument.write(reply));
        }
    }

    private void write(Reply reply) {
        boolean isKey = type.equals("key");
        reply.map(3 + (isKey ? 1 : 0) + (token.isEmpty() ? 0 : 1) + (parts.isEmpty() ? 0 : 1));
        reply.bulk("name").bulk(name).bulk("type").bulk(type);
        if (isKey) {
            reply.bulk("key_spec_index").integer(0);
        }
        if (!token.isEmpty()) {
            reply.bulk("token").bulk(token);
        }
        reply.bulk("flags").flags(flags);
        writeAll(parts, reply);
    }
}
