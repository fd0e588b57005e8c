package io.quorate.kv.resp.command;

import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/** A key specification: the positions of some of the keys in a command's arguments. */
sealed interface KeySpec {

    /** Keys at fixed positions. A negative {@code last} counts from the end: -1 is the last argument. */
    record Range(int first, int last, int step) implements KeySpec {
        @Override
        public IntStream indexes(Request request) {
            int end = last < 0 ? request.size() + last : Math.min(last, request.size() - 1);
            return IntStream.iterate(first, i -> i <= end, i -> i + step);
        }

        @Override
        public void describe(Reply reply) {
            beginAt(first, reply);
            findRange(last < 0 ? last : last - first, step, 0, reply);
        }
    }

    /** The argument at {@code index} is the number of keys, and the keys follow it. */
    record Counted(int index) implements KeySpec {
        @Override
        public IntStream indexes(Request request) {
            long count = request.integer(index, 0, request.size() - index - 1L, INVALID);
            return IntStream.rangeClosed(index + 1, index + (int) count);
        }

        @Override
        public void describe(Reply reply) {
            beginAt(index, reply);
            reply.bulk("find_keys")
                    .map(2)
                    .bulk("type")
                    .bulk("keynum")
                    .bulk("spec")
                    .map(3);
            reply.bulk("keynumidx")
                    .integer(0)
                    .bulk("firstkey")
                    .integer(1)
                    .bulk("keystep")
                    .integer(1);
        }
    }

    /**
     * The key that follows a keyword. The search for the keyword starts at {@code from}, and its last occurrence
     * counts. After {@code STREAMS}, the first half of the remaining arguments are keys.
     */
    record AfterKeyword(String keyword, int from) implements KeySpec {
        @Override
        public IntStream indexes(Request request) {
            IntStream last = IntStream.empty();
            int at = from;
            while (at < request.size() - 1) {
                if (!request.word(at).equalsIgnoreCase(keyword)) {
                    at++;
                } else if (isStreams()) {
                    return IntStream.rangeClosed(at + 1, at + (request.size() - at - 1) / 2);
                } else {
                    last = IntStream.of(at + 1);
                    at += 2;
                }
            }
            return last;
        }

        @Override
        public void describe(Reply reply) {
            reply.bulk("begin_search")
                    .map(2)
                    .bulk("type")
                    .bulk("keyword")
                    .bulk("spec")
                    .map(2);
            reply.bulk("keyword").bulk(keyword).bulk("startfrom").integer(from);
            findRange(isStreams() ? -1 : 0, 1, isStreams() ? 2 : 0, reply);
        }

        private boolean isStreams() {
            return keyword.equals("STREAMS");
        }
    }

    String INVALID = "ERR Invalid arguments specified for command";

    /** Parses the notation that {@code commands.txt} describes. */
    static List<KeySpec> parse(String text) {
        Deque<String> words = new ArrayDeque<>(text.isEmpty() ? List.of() : List.of(text.split(" ", -1)));
        List<KeySpec> specs = new ArrayList<>();
        while (!words.isEmpty()) {
            String word = words.remove();
            int number = Integer.parseInt(words.remove());
            if (word.equals("N")) {
                specs.add(new Counted(number));
            } else if (Character.isLetter(word.charAt(0))) {
                specs.add(new AfterKeyword(word, number));
            } else {
                specs.add(new Range(Integer.parseInt(word), number, Integer.parseInt(words.remove())));
            }
        }
        return specs;
    }

    IntStream indexes(Request request);

    /** Writes the fields {@code begin_search} and {@code find_keys} of COMMAND INFO. */
    void describe(Reply reply);

    private static void beginAt(int index, Reply reply) {
        reply.bulk("begin_search").map(2).bulk("type").bulk("index");
        reply.bulk("spec").map(1).bulk("index").integer(index);
    }

    private static void findRange(int last, int step, int limit, Reply reply) {
        reply.bulk("find_keys").map(2).bulk("type").bulk("range").bulk("spec").map(3);
        reply.bulk("lastkey")
                .integer(last)
                .bulk("keystep")
                .integer(step)
                .bulk("limit")
                .integer(limit);
    }
}
