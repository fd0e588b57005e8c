package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** The majority rule for a set of voters. */
final class Quorum {

    private final List<NodeId> voters;
    private final int needed;

    Quorum(List<NodeId> voters) {
        this.voters = List.copyOf(voters);
        this.needed = voters.size() / 2 + 1;
        check(2 * needed > voters.size(), "two majorities share a voter: %d of %d are none", needed, voters.size());
    }

    boolean hasVotersOf(Quorum other) {
        return voters.equals(other.voters);
    }

    boolean isReachedBy(Predicate<NodeId> agrees) {
        int agreed = 0;
        for (NodeId voter : voters) {
            agreed += agrees.test(voter) ? 1 : 0;
        }
        return agreed >= needed;
    }

    /** The largest value that a majority of the voters has reached, such as a match index. */
    long reached(ToLongFunction<NodeId> number) {
        long[] numbers = new long[voters.size()];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = number.applyAsLong(voters.get(i));
        }
        Arrays.sort(numbers);
        return numbers[numbers.length - needed];
    }
}
