package io.quorate.calls;

import io.quorate.api.session.ClusterIdentity;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Asks all endpoints of a client at once which cluster they belong to. Thread-safe. */
final class Survey {

    private final ClusterChoice.Protocol protocol;
    private final String question;
    private final Predicate<ClusterIdentity> settles;
    private final List<String> endpoints;
    private final Map<String, ClusterIdentity> answers = new TreeMap<>();
    private final CompletableFuture<Map<String, ClusterIdentity>> result =
            new CompletableFuture<>();
    private int ended;

    /**
     * @param settles whether the other endpoints do not matter once most answer for a cluster
     */
    Survey(ClusterChoice.Protocol protocol, String question, Predicate<ClusterIdentity> settles) {
        this.protocol = protocol;
        this.question = question;
        this.settles = settles;
        this.endpoints = protocol.endpoints().stream().distinct().toList();
    }

    /**
     * Begins with the answer of one endpoint, and completes with the clusters by their endpoints.
     * Those that are down, or refuse the credentials, are left out.
     */
    CompletableFuture<Map<String, ClusterIdentity>> start(String first, ClusterIdentity found) {
        List<String> others = endpoints.stream().filter(other -> !other.equals(first)).toList();
        int count = others.size() + 1;
        onEnded(first, found, count);
        for (String endpoint : others) {
            protocol.probe(endpoint, question)
                    .whenComplete(
                            (reply, thrown) ->
                                    onEnded(
                                            endpoint,
                                            thrown == null
                                                    ? null
                                                    : protocol.failureOf(thrown).cluster(),
                                            count));
        }
        return result;
    }

    private void onEnded(String endpoint, @Nullable ClusterIdentity found, int count) {
        Map<String, ClusterIdentity> all;
        synchronized (this) {
            ended++;
            if (found != null) {
                answers.put(endpoint, found);
            }
            boolean isSettled =
                    found != null
                            && settles.test(found)
                            && 2 * votesFor(found, answers.values()) > count;
            if (ended < count && !isSettled) {
                return;
            }
            all = new TreeMap<>(answers);
        }
        result.complete(all);
    }

    private static long votesFor(ClusterIdentity cluster, Collection<ClusterIdentity> votes) {
        return votes.stream().filter(vote -> vote.key().equals(cluster.key())).count();
    }

    /** The cluster with more votes than any other; empty after a tie. */
    static Optional<ClusterIdentity> mostFrequent(List<ClusterIdentity> votes) {
        long most = votes.stream().mapToLong(vote -> votesFor(vote, votes)).max().orElse(0);
        List<ClusterIdentity> best =
                votes.stream().filter(vote -> votesFor(vote, votes) == most).toList();
        return best.size() == most ? best.stream().findFirst() : Optional.empty();
    }

    static String describe(Map<String, ClusterIdentity> answers) {
        return answers.entrySet().stream()
                .map(answer -> answer.getKey() + " to " + answer.getValue().describe())
                .collect(Collectors.joining(", "));
    }
}
