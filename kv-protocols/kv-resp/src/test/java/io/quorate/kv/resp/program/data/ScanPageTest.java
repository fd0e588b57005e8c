package io.quorate.kv.resp.program.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.DecodingClient;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScanPageTest {
    private final DecodingClient client = new DecodingClient();

    @Test
    void aFullPageEndsOnlyWhereTheHashChanges() {
        CountingBudget budget = new CountingBudget();
        budget.hasRoom = false;
        Reply reply = new Reply(false);
        ScanPage page = ScanPage.matching(budget, Text.bytes("*"), reply);
        Bytes first = Text.bytes("first");
        Bytes second = Text.bytes("second");

        assertThat(page.visit(first))
                .as("the first name, so that a scan advances")
                .isTrue();
        assertThat(page.visit(first)).as("a name with the same hash").isTrue();
        assertThat(page.visit(second)).isFalse();

        page.write(reply);
        assertThat(Text.of(reply.bytes())).contains("\n" + Entry.hashOf(second) + "\r");
    }

    @ParameterizedTest
    @CsvSource({"sscan, 1", "hscan, 2", "zscan, 2"})
    void countBoundsTheMembersThatAreVisitedAndMatchFiltersThem(String command, int width) {
        List<String> members = fill(command, 700);
        List<Object> found = new ArrayList<>();
        Object cursor = "0";
        int pages = 0;
        do {
            List<Object> reply = client.list(command, "k", cursor, "match *7 count 50");
            cursor = reply.get(0);
            List<Object> elements = DecodingClient.elements(reply.get(1));
            for (int i = 0; i < elements.size(); i += width) {
                found.add(elements.get(i));
            }
            pages++;
        } while (!cursor.equals("0") && pages < 100);

        assertThat(pages).isEqualTo(14);
        assertThat(found)
                .containsExactlyInAnyOrderElementsOf(
                        members.stream().filter(member -> member.endsWith("7")).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"sscan", "hscan", "zscan"})
    void aCursorAboveAllHashesDoesNotWrapAround(String command) {
        fill(command, 700);
        for (String cursor : List.of("281474976710656", "9223372036854775808", "18446744073709551615")) {
            client.expect(List.of("0", List.of()), command, "k", cursor);
        }
    }

    @Test
    void aCursorOutlivesTheMemberAtWhichItPoints() {
        Set<String> unseen = new HashSet<>(fill("sscan", 700));
        List<String> first = client.flat("sscan k 0 count 300");
        first.forEach(unseen::remove);
        String next = client.flat("sscan k", first.get(0), "count 1").get(1);
        client.expect(1, "srem k", next);
        unseen.remove(next);

        List<String> rest = client.flat("sscan k", first.get(0), "count 1000");

        assertThat(rest.get(0)).isEqualTo("0");
        assertThat(rest.subList(1, rest.size())).containsExactlyInAnyOrderElementsOf(unseen);
    }

    @Test
    void largeValuesEndAPageEarlyInsteadOfExceedingTheReply() {
        for (int i = 0; i < 30; i++) {
            client.expect(1, "hset k", "f" + i, Bytes.wrap(new byte[300_000]));
        }
        List<String> page = client.flat("hscan k 0 count 1000");

        assertThat(page.get(0)).isNotEqualTo("0");
        assertThat(page.size()).isEqualTo(1 + 2 * 4);
    }

    private List<String> fill(String scan, int size) {
        List<String> members = IntStream.range(0, size).mapToObj(i -> "m" + i).toList();
        switch (scan) {
            case "sscan" -> client.expect(size, "sadd k", members);
            case "hscan" ->
                client.expect(
                        size,
                        "hset k",
                        members.stream()
                                .flatMap(member -> Stream.of(member, "v"))
                                .toList());
            default ->
                client.expect(
                        size,
                        "zadd k",
                        members.stream()
                                .flatMap(member -> Stream.of("1", member))
                                .toList());
        }
        return members;
    }
}
