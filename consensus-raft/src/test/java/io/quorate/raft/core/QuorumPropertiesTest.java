package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Majorities and joint consensus (§6), over all sets of up to nine nodes. */
@PropertyDefaults(tries = 200)
class QuorumPropertiesTest {

    /** A set of nodes is a bit mask, in which node 1 is the lowest bit. */
    private static final int ALL = (1 << 9) - 1;

    @Provide
    Arbitrary<List<Member>> members() {
        return Generators.members();
    }

    @Property(seed = "1")
    void aJointQuorumIsAMajorityOfTheOldVotersAndOfTheNewOnes(
            @ForAll("members") List<Member> old, @ForAll("members") List<Member> next) {
        Configuration joint = new Configuration(2, next, old);
        for (int nodes = 0; nodes <= ALL; nodes++) {
            assertThat(isQuorum(joint, nodes))
                    .as("nodes %s", Integer.toBinaryString(nodes))
                    .isEqualTo(isMajority(old, nodes) && isMajority(next, nodes));
        }
    }

    @Property(seed = "2")
    void quorumsIntersectAtEveryStepOfAChange(
            @ForAll("members") List<Member> old, @ForAll("members") List<Member> next) {
        Configuration before = new Configuration(1, old, List.of());
        Configuration joint = new Configuration(2, next, old);
        Configuration after = new Configuration(3, next, List.of());

        assertThat(intersect(before, before)).isTrue();
        assertThat(intersect(before, joint)).isTrue();
        assertThat(intersect(joint, after)).isTrue();
        assertThat(joint.sharesMajoritiesWith(before)).isTrue();
        assertThat(after.sharesMajoritiesWith(joint)).isTrue();
    }

    @Property(seed = "3")
    void aChangeWithoutAJointStepIsAcceptedOnlyIfQuorumsIntersect(
            @ForAll("members") List<Member> old, @ForAll("members") List<Member> next) {
        Configuration before = new Configuration(1, old, List.of());
        Configuration after = new Configuration(2, next, List.of());

        assertThat(intersect(before, after) || !after.sharesMajoritiesWith(before))
                .isTrue();
    }

    @Property(seed = "4")
    void theCommitIndexIsTheHighestIndexThatAQuorumHas(
            @ForAll("members") List<Member> old,
            @ForAll("members") List<Member> next,
            @ForAll boolean isJoint,
            @ForAll @Size(9) List<@IntRange(max = 6) Integer> matched) {
        JointQuorum quorum = new Configuration(2, next, isJoint ? old : List.of()).quorum();

        long index = quorum.reached(node -> matched.get(node.value() - 1));

        assertThat(quorum.isReachedBy(node -> matched.get(node.value() - 1) >= index))
                .isTrue();
        assertThat(quorum.isReachedBy(node -> matched.get(node.value() - 1) > index))
                .isFalse();
    }

    @Property(seed = "5")
    void aNodeVotesInAJointConfigurationIfItVotesInEitherPart(
            @ForAll("members") List<Member> old, @ForAll("members") List<Member> next) {
        Set<NodeId> voters = new HashSet<>(Membership.initial(old).voters());
        voters.addAll(Membership.initial(next).voters());

        assertThat(new Configuration(2, next, old).membership().voters()).containsExactlyInAnyOrderElementsOf(voters);
    }

    /** Two disjoint quorums exist exactly if a quorum's complement is one. */
    private static boolean intersect(Configuration one, Configuration other) {
        return IntStream.rangeClosed(0, ALL).noneMatch(nodes -> isQuorum(one, nodes) && isQuorum(other, ALL & ~nodes));
    }

    private static boolean isQuorum(Configuration configuration, int nodes) {
        return configuration.quorum().isReachedBy(in(nodes));
    }

    private static boolean isMajority(List<Member> members, int nodes) {
        List<NodeId> voters = Membership.initial(members).voters();
        return 2 * voters.stream().filter(in(nodes)).count() > voters.size();
    }

    private static Predicate<NodeId> in(int nodes) {
        return node -> (nodes >> (node.value() - 1) & 1) == 1;
    }
}
