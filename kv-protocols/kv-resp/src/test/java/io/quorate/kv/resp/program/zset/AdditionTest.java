package io.quorate.kv.resp.program.zset;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.DecodingClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdditionTest {
    private final DecodingClient client = new DecodingClient();

    /** The members start with the score 5, except the one that is new. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    ''    | 1 | 3 | down 4 same 5 new 6 up 7
                    nx    | 1 | 1 | down 5 same 5 up 5 new 6
                    xx    | 0 | 2 | down 4 same 5 up 7
                    gt    | 1 | 2 | down 5 same 5 new 6 up 7
                    lt    | 1 | 2 | down 4 same 5 up 5 new 6
                    xx gt | 0 | 1 | down 5 same 5 up 7
                    lt xx | 0 | 1 | down 4 same 5 up 5
                    """)
    void optionsDecideWhichMembersChangeAndWhichAreCounted(String options, int added, int changed, String result) {
        for (String key : List.of("plain", "counted")) {
            client.expect(3, "zadd", key, "5 down 5 same 5 up");
        }

        client.expect(added, "zadd plain", options, "4 down 5 same 6 new 7 up");
        client.expect(changed, "zadd counted ch", options, "4 down 5 same 6 new 7 up");

        assertThat(String.join(" ", client.flat("zrange plain 0 -1 withscores")))
                .isEqualTo(result);
        client.expect(client.ask("dump plain"), "dump counted");
    }

    @ParameterizedTest
    @CsvSource({"gt, 1, 6", "gt, 0, (nil)", "gt, -1, (nil)", "lt, -1, 4", "lt, 0, (nil)", "nx, 1, (nil)", "xx, 0, 5"})
    void anIncrementIsComparedAfterItIsAdded(String option, int amount, String reply) {
        client.expect(1, "zadd k 5 m");

        client.expect(reply, "zadd k incr", option, amount, "m");
        client.expect(reply.equals(DecodingClient.NIL) ? "5" : reply, "zscore k m");
    }

    @Test
    void scoresOfEveryMagnitudeAndSignSortAsNumbersAndKeepAllBits() {
        Random random = new Random(1);
        TreeSet<Double> scores =
                new TreeSet<>(List.of(0.0, Double.MIN_VALUE, -Double.MIN_VALUE, Double.MAX_VALUE, -Double.MAX_VALUE));
        random.longs(200)
                .mapToDouble(Double::longBitsToDouble)
                .filter(Double::isFinite)
                .forEach(score -> scores.addAll(List.of(score, Math.nextUp(score))));
        List<Double> shuffled = new ArrayList<>(scores);
        Collections.shuffle(shuffled, random);
        client.expect(
                scores.size(),
                "zadd k",
                shuffled.stream()
                        .flatMap(score -> Stream.of(Double.toHexString(score), score))
                        .toList());

        assertThat(client.flat("zrange k 0 -1 withscores"))
                .map(Double::valueOf)
                .isEqualTo(scores.stream()
                        .flatMap(score -> Stream.of(score, score))
                        .toList());
        for (double bound : shuffled.subList(0, 60)) {
            client.expect(scores.headSet(bound).size(), "zcount k -inf (" + bound);
        }
    }
}
