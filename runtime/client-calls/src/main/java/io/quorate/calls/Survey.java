package io.quorate.calls;

import io.quorate.calls.ClusterChoice.Unchecked;
import io.quorate.support.session.ClusterIdentity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks all endpoints of a client at once which cluster they belong to. Thread-safe. */
final class Survey {

    /**
     * The answers by their endpoints. Those that are down, or refuse the credentials, are left out.
     *
     * <p>During an upgrade, a cluster has nodes of both kinds. So an unchecked node votes for the one cluster that fits
     * what it tells, or for that of its leader. All other unchecked nodes count as one cluster, which cannot be chosen.
     */
    record Votes(Map<String, ClusterIdentity> identified, Map<String, Unchecked> unchecked) {

        static final Votes NONE = new Votes(Map.of(), Map.of());

        private Optional<ClusterIdentity> at(String endpoint) {
            Unchecked node = unchecked.get(endpoint);
            if (node == null) {
                return Optional.ofNullable(identified.get(endpoint));
            }
            List<ClusterIdentity> told =
                    identified.values().stream().filter(node::tells).toList();
            return told.stream().map(ClusterIdentity::key).distinct().count() == 1
                    ? Optional.of(told.get(0))
                    : Optional.ofNullable(identified.get(node.leader()));
        }

        private Stream<String> endpoints() {
            return Stream.concat(identified.keySet().stream(), unchecked.keySet().stream());
        }

        private long count(Stream<String> endpoints, ClusterIdentity cluster) {
            return endpoints
                    .map(this::at)
                    .flatMap(Optional::stream)
                    .filter(vote -> vote.key().equals(cluster.key()))
                    .count();
        }

        private long count(ClusterIdentity cluster) {
            return count(endpoints(), cluster);
        }

        /** Whether more than half of these endpoints have voted for a cluster. */
        boolean isAtMostOf(List<String> endpoints, ClusterIdentity cluster) {
            return 2 * count(endpoints.stream().distinct(), cluster)
                    > endpoints.stream().distinct().count();
        }

        /** The candidate with more votes than any other, and than the unidentified nodes. */
        Optional<ClusterIdentity> winner(Predicate<ClusterIdentity> isCandidate) {
            List<ClusterIdentity> candidates =
                    identified.values().stream().filter(isCandidate).toList();
            long unidentified =
                    endpoints().filter(endpoint -> at(endpoint).isEmpty()).count();
            return candidates.stream()
                    .filter(one -> count(one) > unidentified)
                    .filter(one -> candidates.stream().allMatch(other -> beats(one, other)))
                    .findFirst();
        }

        private boolean beats(ClusterIdentity one, ClusterIdentity other) {
            return one.key().equals(other.key()) || count(one) > count(other);
        }

        String describe() {
            return endpoints().map(this::describe).collect(Collectors.joining(", "));
        }

        private String describe(String endpoint) {
            return endpoint
                    + " to "
                    + at(endpoint).map(ClusterIdentity::describe).orElse("a cluster of an older release");
        }
    }

    private final ClusterChoice.Protocol protocol;
    private final List<String> endpoints;
    private final String question;
    private final Votes earlier;
    private final Predicate<ClusterIdentity> settles;
    private final Map<String, ClusterIdentity> identified = new TreeMap<>();
    private final Map<String, Unchecked> unchecked = new TreeMap<>();
    private final CompletableFuture<Votes> result = new CompletableFuture<>();
    private int ended;

    /**
     * @param earlier the votes that count for endpoints which are too slow now. A tie would otherwise be decided by the
     *     first late answer
     * @param settles whether the other endpoints do not matter once most answer for a cluster
     */
    Survey(
            ClusterChoice.Protocol protocol,
            List<String> endpoints,
            String question,
            Votes earlier,
            Predicate<ClusterIdentity> settles) {
        this.protocol = protocol;
        this.endpoints = endpoints.stream().distinct().toList();
        this.question = question;
        this.earlier = earlier;
        this.settles = settles;
    }

    /** Begins with the answer of one endpoint. */
    CompletableFuture<Votes> start(String first, ClusterIdentity found) {
        List<String> others =
                endpoints.stream().filter(other -> !other.equals(first)).toList();
        int count = others.size() + 1;
        onEnded(first, found, null, count);
        for (String endpoint : others) {
            protocol.probe(endpoint, question).whenComplete((reply, thrown) -> {
                Failure failure = thrown == null ? null : protocol.failureOf(thrown);
                if (failure != null && failure.kind() == Failure.Kind.SILENT) {
                    onEnded(endpoint, earlier.identified.get(endpoint), earlier.unchecked.get(endpoint), count);
                } else {
                    onEnded(endpoint, failure == null ? null : failure.cluster(), reply, count);
                }
            });
        }
        return result;
    }

    private void onEnded(String endpoint, @Nullable ClusterIdentity found, @Nullable Unchecked reply, int count) {
        Votes votes;
        synchronized (this) {
            ended++;
            if (found != null) {
                identified.put(endpoint, found);
            } else if (reply != null) {
                unchecked.put(endpoint, reply);
            }
            votes = new Votes(new TreeMap<>(identified), new TreeMap<>(unchecked));
            if (ended < count
                    && votes.winner(settles)
                            .filter(best -> 2 * votes.count(best) > count)
                            .isEmpty()) {
                return;
            }
        }
        result.complete(votes);
    }
}
