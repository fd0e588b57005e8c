package io.quorate.kv.resp.program.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.DecodingClient;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Combinations of up to five keys, which may repeat, be absent, or mix integers and words. */
class SetAlgebraTest {
    private final DecodingClient client = new DecodingClient();
    private final Random random = new Random(1);

    @ParameterizedTest
    @ValueSource(strings = {"sunion", "sinter", "sdiff"})
    void combinesAsASetDoes(String command) {
        List<Set<String>> sets = IntStream.of(0, 1, 8, 150, 400, 400, 900)
                .mapToObj(this::members)
                .toList();
        for (int key = 1; key < sets.size(); key++) {
            client.expect(sets.get(key).size(), "sadd", key, sets.get(key));
        }
        for (int round = 0; round < 80; round++) {
            List<Integer> keys =
                    random.ints(1 + random.nextInt(5), 0, sets.size()).boxed().toList();
            Set<String> expected = new TreeSet<>(sets.get(keys.get(0)));
            for (int key : keys.subList(1, keys.size())) {
                switch (command) {
                    case "sunion" -> expected.addAll(sets.get(key));
                    case "sinter" -> expected.retainAll(sets.get(key));
                    default -> expected.removeAll(sets.get(key));
                }
            }

            expect(expected, command, keys);
            client.expect(expected.size(), command + "store out", keys);
            expect(expected, "smembers out");
            client.expect(expected.isEmpty() ? 0 : 1, "exists out");
            if (command.equals("sinter")) {
                client.expect(Math.min(20, expected.size()), "sintercard", keys.size(), keys, "limit 20");
            }
        }
    }

    @Test
    void spellingsOfOneNumberAreDifferentMembers() {
        Set<String> members = new TreeSet<>(List.of(
                "1",
                "01",
                "+1",
                "1.0",
                "0",
                "-0",
                "9223372036854775807",
                "9223372036854775808",
                "-9223372036854775808"));
        for (String member : members) {
            client.expect(1, "sadd k", member);
        }
        expect(members, "smembers k");

        client.expect(3, "sadd numbers 1 0 2");
        client.expect(List.of("0", "1"), "sinter k numbers");
    }

    private void expect(Set<String> members, Object... command) {
        assertThat(client.flat(command).stream().sorted().toList()).isEqualTo(List.copyOf(members));
    }

    private Set<String> members(int picks) {
        return random.ints(picks, -200, 200)
                .mapToObj(i -> i % 3 == 0 && picks != 150 ? "word" + i : "" + i)
                .collect(Collectors.toSet());
    }
}
