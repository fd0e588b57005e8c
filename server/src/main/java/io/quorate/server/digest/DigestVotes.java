package io.quorate.server.digest;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The digests that the voters of a group have at one position. Only a majority counts; this
 * replica's own digest has no extra weight.
 *
 * @param voters the number of voters
 * @param digests the digests of those voters that have one, in no particular order
 */
record DigestVotes(int voters, List<Bytes> digests) {

    DigestVotes {
        digests = List.copyOf(digests);
        if (digests.size() > voters) {
            throw new IllegalArgumentException(
                    digests.size() + " digests of " + voters + " voters");
        }
    }

    /** The digest that more than half of all voters have, if there is one. */
    Optional<Bytes> majority() {
        for (Bytes digest : digests) {
            List<Bytes> same = new ArrayList<>(digests);
            same.removeIf(other -> !other.equals(digest));
            if (same.size() > voters / 2) {
                return Optional.of(digest);
            }
        }
        return Optional.empty();
    }

    /** Whether all voters have a digest, but no majority has the same one. */
    boolean isSplit() {
        return digests.size() == voters && majority().isEmpty();
    }
}
