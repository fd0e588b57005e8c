package io.quorate.paxos.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import io.quorate.support.QuorumRule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumsTest {

    private static List<NodeId> voters(int count) {
        List<NodeId> voters = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            voters.add(NodeId.of(i));
        }
        return voters;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1|majority",
                "2|majority",
                "3|majority",
                "4|majority",
                "5|majority",
                "6|majority",
                "7|majority",
                "3|simple:2,2",
                "5|simple:4,2",
                "7|simple:5,3",
                "4|grid:2x2",
                "6|grid:2x3",
                "6|grid:3x2",
                "5|weighted:1=3,2=1,3=1,4=1,5=1",
                "3|weighted:1=1,2=1"
            })
    void everyPrepareQuorumMeetsEveryAcceptQuorum(int count, String spec) {
        Quorums quorums = Quorums.of(spec, voters(count));
        int all = 1 << count;
        assertThat(quorums.canPrepare(all - 1)).isTrue();
        assertThat(quorums.canAccept(all - 1)).isTrue();
        for (int prepare = 0; prepare < all; prepare++) {
            for (int accept = 0; accept < all; accept++) {
                boolean meet = (prepare & accept) != 0;
                assertThat(meet || !quorums.canPrepare(prepare) || !quorums.canAccept(accept))
                        .as("prepare %s, accept %s", prepare, accept)
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "5|simple:3,2|no voter in common",
                "3|simple:4,2|must be 1 <= accept",
                "5|simple:2,4|must be 1 <= accept",
                "3|simple:3,1|one voter alone",
                "4|grid:2x3|does not fit",
                "3|grid:1x3|one voter alone",
                "3|weighted:9=1|does not vote",
                "3|weighted:1|weighted:1",
                "3|weighted:1=0|must be 1 <= accept",
                "3|half|none of majority"
            })
    void refusesAnInvalidQuorum(int count, String spec, String why) {
        assertThatThrownBy(() -> Quorums.of(spec, voters(count)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(why);
    }

    @Test
    void refusesNoVotersAndTooManyVoters() {
        assertThatThrownBy(() -> Quorums.of("majority", List.of())).hasMessageContaining("0 voters");
        assertThatThrownBy(() -> Quorums.of("majority", voters(64))).hasMessageContaining("64 voters");
    }

    /** Those who watch a group judge it by {@link QuorumRule}. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3|majority",
                "5|majority",
                "4|majority",
                "2|majority",
                "4|simple:3,2",
                "7|simple:5,3",
                "6|grid:2x3",
                "6|grid:3x2",
                "5|weighted:1=3,2=1,3=1,4=1,5=1",
                "3|weighted:1=1,2=1"
            })
    void watchersCountTheSameQuorums(int count, String spec) {
        Quorums quorums = Quorums.of(spec, voters(count));
        QuorumRule rule = QuorumRule.find(quorums.rule(), voters(count)).orElseThrow();
        for (int mask = 0; mask < 1 << count; mask++) {
            Set<NodeId> up = new HashSet<>(voters(count));
            up.removeAll(quorums.missing(mask));
            assertThat(rule.canElect(up)).as("%s elect", up).isEqualTo(quorums.canPrepare(mask));
            assertThat(rule.canDecide(up)).as("%s decide", up).isEqualTo(quorums.canAccept(mask));
            assertThat(rule.bearableLosses(up)).as("%s lose", up).isEqualTo(losses(quorums, mask));
        }
    }

    /** Tries all losses. */
    private static int losses(Quorums quorums, int up) {
        int fewest = Integer.bitCount(up);
        for (int lost = 0; lost <= up; lost++) {
            int left = up & ~lost;
            if ((lost & up) == lost && !(quorums.canPrepare(left) && quorums.canAccept(left))) {
                fewest = Math.min(fewest, Integer.bitCount(lost));
            }
        }
        return Math.max(0, fewest - 1);
    }

    @Test
    void quorumsAreEqualIfTheirRuleAndTheirVotersAre() {
        List<NodeId> voters = List.of(Bench.N1, Bench.N2, Bench.N3);

        assertThat(Quorums.of("majority", voters))
                .isEqualTo(Quorums.of("majority", voters))
                .hasSameHashCodeAs(Quorums.of("majority", voters))
                .isNotEqualTo(Quorums.of("simple:3,2", voters))
                .isNotEqualTo(Quorums.of("majority", List.of(Bench.N1, Bench.N2, Bench.N4)));
    }
}
