package io.quorate.kv.lua;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A line of Lua, with what Redis has answered for it. */
record Case(String text, String reply) {

    private static final String REPLY = "  => ";

    static List<Case> all() {
        List<String> lines = Stream.of("language.txt", "libraries.txt")
                .flatMap(name -> Runs.resource(name).lines())
                .toList();
        return IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).startsWith(REPLY))
                .mapToObj(i -> new Case(lines.get(i - 1), lines.get(i).substring(REPLY.length())))
                .toList();
    }
}
