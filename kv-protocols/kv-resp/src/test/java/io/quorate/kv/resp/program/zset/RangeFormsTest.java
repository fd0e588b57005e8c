package io.quorate.kv.resp.program.zset;

import io.quorate.kv.resp.DecodingClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every way to name a range of a sorted set, against a filter over all its members. */
class RangeFormsTest {
    private static final int SIZE = 200;

    private final DecodingClient client = new DecodingClient();
    private final Random random = new Random(1);

    /** The members in order, and their scores. */
    private final TreeMap<String, Integer> scores = new TreeMap<>();

    /** One end of a range. It admits the members on its inner side. */
    private record Bound(String text, Predicate<String> admits) {}

    @ParameterizedTest
    @CsvSource({"score, zcount", "lex, zlexcount"})
    void allFormsSelectTheMembersBetweenTwoBounds(String by, String countCommand) {
        fill(by.equals("score"));
        for (int round = 0; round < 80; round++) {
            Bound min = by.equals("score") ? scoreBound(1) : stringBound(1);
            Bound max = by.equals("score") ? scoreBound(-1) : stringBound(-1);
            List<String> inside = scores.keySet().stream()
                    .filter(min.admits().and(max.admits()))
                    .toList();
            String up = min.text() + " " + max.text();
            String down = max.text() + " " + min.text();
            int offset = random.nextInt(30) - 2;
            int count = random.nextInt(30) - 4;
            String limit = "limit " + offset + " " + count;

            client.expect(inside.size(), countCommand, "k", up);
            client.expect(inside, "zrange k", up, "by" + by);
            client.expect(limit(inside, offset, count), "zrangeby" + by, "k", up, limit);
            List<String> last = limit(reversed(inside), offset, count);
            client.expect(last, "zrevrangeby" + by, "k", down, limit);
            client.expect(last, "zrange k", down, limit, "rev by" + by);
            client.expect(last.size(), "zrangestore out k", down, "by" + by, "rev", limit);
            expectMembers(reversed(last));
            expectRemoval(inside, "zremrangeby" + by + " out " + up);
        }
    }

    @Test
    void allFormsSelectTheMembersBetweenTwoRanks() {
        fill(true);
        List<String> all = List.copyOf(scores.keySet());
        List<Integer> edges = List.of(-SIZE - 1, -SIZE, -70, -1, 0, 70, SIZE - 1, SIZE);
        for (int start : edges) {
            for (int end : edges) {
                List<String> top = ranks(reversed(all), start, end);
                client.expect(ranks(all, start, end), "zrange k", start, end);
                client.expect(withScores(top), "zrevrange k", start, end, "withscores");
                client.expect(top.size(), "zrangestore out k", start, end, "rev");
                expectMembers(reversed(top));
                expectRemoval(ranks(all, start, end), "zremrangebyrank out " + start + " " + end);
            }
        }
    }

    @Test
    void aRangeMayBeStoredOverItsOwnSource() {
        fill(true);
        client.expect(1, "copy k out");
        client.expect(1, "expire out 100");

        client.expect(150, "zrangestore out out 20 169");

        expectMembers(List.copyOf(scores.keySet()).subList(20, 170));
        client.expect(-1, "ttl out");
    }

    /** The side is 1 for a minimum, and -1 for a maximum. */
    private Bound scoreBound(int side) {
        int score = random.nextInt(48) - 24;
        return switch (random.nextInt(8)) {
            case 0 -> new Bound("-inf", member -> side > 0);
            case 1 -> new Bound("+inf", member -> side < 0);
            case 2, 3, 4 -> new Bound("(" + score, member -> side * (scores.get(member) - score) > 0);
            default -> new Bound("" + score, member -> side * (scores.get(member) - score) >= 0);
        };
    }

    private Bound stringBound(int side) {
        String text = word();
        return switch (random.nextInt(8)) {
            case 0 -> new Bound("-", member -> side > 0);
            case 1 -> new Bound("+", member -> side < 0);
            case 2, 3, 4 -> new Bound("(" + text, member -> side * Integer.signum(member.compareTo(text)) > 0);
            default -> new Bound("[" + text, member -> side * Integer.signum(member.compareTo(text)) >= 0);
        };
    }

    /** Many words are prefixes of others, and they have the lowest and the highest byte. */
    private String word() {
        return random.ints(1 + random.nextInt(5), 0, 4)
                .mapToObj(List.of("\0", "a", "\u0080", "\u00ff")::get)
                .collect(Collectors.joining());
    }

    private void fill(boolean hasScores) {
        while (scores.size() < SIZE) {
            scores.put(word(), 0);
        }
        if (hasScores) {
            scores.replaceAll((member, zero) -> scores.headMap(member).size() / 5 - 20);
        }
        scores.forEach((member, score) -> client.expect(1, "zadd k", score, member));
    }

    private void expectRemoval(List<String> removed, String command) {
        client.expect(1, "copy k out replace");
        client.expect(removed.size(), command);
        expectMembers(scores.keySet().stream()
                .filter(member -> !removed.contains(member))
                .toList());
    }

    /** Checks the order by score, and the lookup by member. */
    private void expectMembers(List<String> members) {
        client.expect(withScores(members), "zrange out 0 -1 withscores");
        client.expect(
                scores.keySet().stream()
                        .map(member ->
                                members.contains(member) ? scores.get(member).toString() : DecodingClient.NIL)
                        .toList(),
                "zmscore out",
                scores.keySet());
        client.expect(members.isEmpty() ? 0 : 1, "exists out");
    }

    private List<String> withScores(List<String> members) {
        return members.stream()
                .flatMap(member -> Stream.of(member, scores.get(member).toString()))
                .toList();
    }

    private static List<String> ranks(List<String> all, int start, int end) {
        return IntStream.range(0, SIZE)
                .filter(i -> (start < 0 ? i - SIZE : i) >= start && (end < 0 ? i - SIZE : i) <= end)
                .mapToObj(all::get)
                .toList();
    }

    private static List<String> limit(List<String> members, int offset, int count) {
        return offset < 0
                ? List.of()
                : members.stream().skip(offset).limit(count < 0 ? SIZE : count).toList();
    }

    private static List<String> reversed(List<String> members) {
        List<String> copy = new ArrayList<>(members);
        Collections.reverse(copy);
        return copy;
    }
}
