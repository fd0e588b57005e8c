package io.quorate.kv.resp.program.string;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.DecodingClient;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CommonSubsequenceTest {
    private final DecodingClient client = new DecodingClient();
    private final Random random = new Random(1);

    @Test
    void noChoiceOfLettersIsLongerAndTheMatchesSpellTheResult() {
        for (int round = 0; round < 150; round++) {
            String one = word();
            String other = word();
            client.expect("+OK", "mset a", one, "b", other);
            String found = (String) client.ask("lcs a b");

            assertThat(isSubsequence(found, one) && isSubsequence(found, other)).isTrue();
            assertThat(found).hasSize(longestByTrial(one, other));
            client.expect(found.length(), "lcs a b len");

            StringBuilder spelled = new StringBuilder();
            for (Object match : DecodingClient.elements(DecodingClient.fields(client.ask("lcs a b idx withmatchlen"))
                    .get("matches"))) {
                List<Object> parts = DecodingClient.elements(match);
                String text = part(one, parts.get(0));
                assertThat(text).isEqualTo(part(other, parts.get(1))).hasSize(((Long) parts.get(2)).intValue());
                spelled.insert(0, text);
            }
            assertThat(spelled).hasToString(found);
        }
    }

    private static int longestByTrial(String one, String other) {
        return IntStream.range(0, 1 << one.length())
                .filter(chosen -> isSubsequence(letters(one, chosen), other))
                .map(Integer::bitCount)
                .max()
                .orElseThrow();
    }

    private static String letters(String word, int chosen) {
        return IntStream.range(0, word.length())
                .filter(i -> (chosen & (1 << i)) != 0)
                .mapToObj(i -> word.substring(i, i + 1))
                .collect(Collectors.joining());
    }

    private static boolean isSubsequence(String letters, String word) {
        int found = 0;
        for (int i = 0; i < word.length() && found < letters.length(); i++) {
            found += word.charAt(i) == letters.charAt(found) ? 1 : 0;
        }
        return found == letters.length();
    }

    private static String part(String word, Object range) {
        List<Object> ends = DecodingClient.elements(range);
        return word.substring(((Long) ends.get(0)).intValue(), ((Long) ends.get(1)).intValue() + 1);
    }

    private String word() {
        return random.ints(1 + random.nextInt(8), 'a', 'd')
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }
}
