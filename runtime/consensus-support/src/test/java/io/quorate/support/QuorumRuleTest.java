package io.quorate.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuorumRuleTest {

    private static List<NodeId> voters(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(NodeId::of).toList();
    }

    private static Set<NodeId> nodes(String numbers) {
        return Arrays.stream(numbers.split(" ")).map(NodeId::parse).collect(Collectors.toSet());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "majority          | 3 | 1 2 3     | true  | true  | 1",
                "majority          | 3 | 2 3       | true  | true  | 0",
                "majority          | 3 | 3         | false | false | 0",
                "majority          | 4 | 1 2 3 4   | true  | true  | 1",
                "simple:3,2        | 4 | 1 2       | false | true  | 0",
                "grid:2x3          | 6 | 1 2 3 4   | true  | true  | 0",
                "grid:2x3          | 6 | 1 2 3     | true  | false | 0",
                "grid:2x3          | 6 | 1 2 3 4 5 6 | true | true | 1",
                "weighted:1=1      | 3 | 1         | true  | true  | 0",
                "weighted:1=1      | 3 | 2 3       | false | false | 0",
                "weighted:1=2, 2=1, 3=1, 4=1 | 4 | 1 2 3 4 | true | true | 1"
            })
    void countsWhatIsUpAndWhatMayBeLost(
            String words, int voters, String up, boolean elects, boolean decides, int losses) {
        QuorumRule rule = QuorumRule.find(words, voters(voters)).orElseThrow();
        assertThat(rule.canElect(nodes(up))).isEqualTo(elects);
        assertThat(rule.canDecide(nodes(up))).isEqualTo(decides);
        assertThat(rule.bearableLosses(nodes(up))).isEqualTo(losses);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "most", "simple:2", "grid:2x2", "grid:0x0", "weighted:", "weighted:a=1"})
    void wordsThatItDoesNotKnowAreNoRule(String words) {
        assertThat(QuorumRule.find(words, voters(3))).isEmpty();
    }

    @Test
    void nodesThatDoNotVoteDoNotCount() {
        QuorumRule rule = QuorumRule.find(QuorumRule.MAJORITY, voters(3)).orElseThrow();
        assertThat(rule.canElect(nodes("3 4 5"))).isFalse();
    }
}
