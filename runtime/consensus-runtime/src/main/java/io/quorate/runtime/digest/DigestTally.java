package io.quorate.runtime.digest;

import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The digests that the voters of a group have at one position. Only a majority counts; this replica's own digest has no
 * extra weight.
 *
 * @param voters the number of voters
 * @param digests the digests of those voters that have one, in no particular order
 * @param <D> what is compared
 */
public record DigestTally<D>(int voters, List<D> digests) {

    static <D> DigestTally<D> of(Collection<NodeId> voters, Function<NodeId, Optional<D>> digest) {
        List<D> digests = new ArrayList<>();
        voters.forEach(voter -> digest.apply(voter).ifPresent(digests::add));
        return new DigestTally<>(voters.size(), List.copyOf(digests));
    }

    /** The digest that more than half of all voters have, if there is one. */
    public Optional<D> majority() {
        return digests.stream()
                .filter(digest -> Collections.frequency(digests, digest) > voters / 2)
                .findFirst();
    }

    /** Whether all voters have a digest, but no majority has the same one. */
    public boolean isSplit() {
        return digests.size() == voters && majority().isEmpty();
    }
}
