package io.quorate.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ClusterId;
import io.quorate.api.internal.FutureFailure;
import io.quorate.support.SavedCounter;
import io.quorate.support.session.ClusterCheck;
import io.quorate.support.session.ClusterIdentity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which cluster serves a client with the endpoints a, b and c, by the nodes' own checks. */
class ClusterChoiceTest implements ClusterChoice.Protocol {

    private static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** Null if the node is down. */
        private final transient @Nullable ClusterIdentity cluster;

        Refused(String message, @Nullable ClusterIdentity cluster) {
            super(message);
            this.cluster = cluster;
        }
    }

    private final Map<String, ClusterCheck> nodes = new HashMap<>();

    /** The nodes that know no check. */
    private final Map<String, ClusterChoice.Unchecked> older = new HashMap<>();

    /** How the call of an endpoint without a node ends. */
    private Failure.Kind noAnswer = Failure.Kind.BROKEN;

    private List<String> endpoints = List.of("a", "b", "c");
    private final List<String> warnings = new ArrayList<>();
    private long millis = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();
    private ClusterChoice choice = choiceOf("");

    private ClusterChoice choiceOf(String name) {
        return new ClusterChoice(name, this, () -> TimeUnit.MILLISECONDS.toNanos(millis), warnings::add);
    }

    private void put(String name, List<String> ids, String origin, long counter, String... endpoints) {
        for (String endpoint : endpoints) {
            older.remove(endpoint);
            nodes.put(endpoint, new ClusterCheck(new ClusterId(name), () -> ids, origin, () -> counter, () -> millis));
        }
    }

    private void found(String name, String history, String... endpoints) {
        put(name, List.of(history), "", 1_000_000, endpoints);
    }

    private void restore(String name, String history, String origin, String... endpoints) {
        millis += 1_000;
        put(name, List.of(history), origin, new SavedCounter(7, millis).resumeAt(millis), endpoints);
        millis += 1_000;
    }

    private String call(String endpoint) {
        return choice.call(endpoint, true, Long.MAX_VALUE, nanos -> probe(endpoint, choice.get()))
                .handle((reply, thrown) -> thrown == null ? "served" : thrown.getMessage())
                .join();
    }

    @Override
    public List<String> endpoints() {
        return endpoints;
    }

    @Override
    public CompletableFuture<ClusterChoice.Unchecked> probe(String endpoint, String expected) {
        if (older.containsKey(endpoint)) {
            return CompletableFuture.completedFuture(older.get(endpoint));
        }
        ClusterCheck node = nodes.get(endpoint);
        if (node == null) {
            return CompletableFuture.failedFuture(new Refused("down", null));
        }
        Optional<ClusterIdentity> refusal =
                node.refusal(expected, true).flatMap(own -> ClusterIdentity.find(own.toString()));
        return refusal.isEmpty()
                ? CompletableFuture.completedFuture(new ClusterChoice.Unchecked("", ""))
                : CompletableFuture.failedFuture(new Refused("refused", refusal.get()));
    }

    @Override
    public Failure failureOf(Throwable thrown) {
        Refused refused = (Refused) FutureFailure.of(thrown);
        Failure.Kind kind = refused.cluster == null ? noAnswer : Failure.Kind.OTHER_CLUSTER;
        return new Failure(kind, "", false, true, "", refused.cluster, refused);
    }

    @Override
    public RuntimeException reworded(Failure refusal, String message) {
        return new Refused(message, refusal.cluster());
    }

    @Test
    void choosesTheClusterOfMostEndpointsAndNamesTheOtherOnce() {
        found("quorate", "other", "a");
        found("quorate", "own", "b", "c");

        for (int i = 0; i < 2; i++) {
            assertThat(call("a")).startsWith("a belongs to cluster quorate (history other)");
            assertThat(call("b")).isEqualTo("served");
        }

        assertThat(warnings).singleElement().asString().startsWith("a is passed over");
    }

    @Test
    void choosesNoneAfterATie() {
        found("staging", "other", "a");
        found("shop", "own", "b");

        assertThat(call("a")).contains("a to cluster staging", "b to cluster shop");
        assertThat(call("b")).contains("different clusters");
    }

    @Test
    void aTieOutlastsALateAnswerButNotTheEndOfANode() {
        found("staging", "other", "a");
        found("shop", "own", "b");
        assertThat(call("a")).contains("different clusters");

        nodes.remove("b");
        noAnswer = Failure.Kind.SILENT;
        assertThat(call("a")).contains("a to cluster staging", "b to cluster shop");

        noAnswer = Failure.Kind.BROKEN;
        assertThat(call("a")).isEqualTo("served");
    }

    @Test
    void aNameOutweighsTheMajority() {
        found("staging", "other", "a", "b");
        found("shop", "own", "c");
        choice = choiceOf("shop");

        assertThat(call("a")).endsWith("and not to cluster shop");
        assertThat(call("c")).isEqualTo("served");
    }

    @Test
    void staysWhileANewClusterHasAllItsAddresses() {
        found("quorate", "own", "a", "b", "c");
        assertThat(call("a")).isEqualTo("served");

        found("quorate", "other", "a", "b");
        put("quorate", List.of(), "", 0, "c");

        assertThat(call("a")).contains("history other");
        assertThat(call("c")).contains("not joined yet");
    }

    @Test
    void acceptsEveryIdOfItsHistory() {
        found("quorate", "late", "a");
        assertThat(call("a")).isEqualTo("served");

        put("quorate", List.of("early", "late"), "", 1, "a", "b");

        assertThat(call("b")).isEqualTo("served");
    }

    @Test
    void followsARestoreAndNeverReturns() {
        restore("quorate", "first", "own", "a", "b", "c");
        assertThat(call("a")).isEqualTo("served");
        Map<String, ClusterCheck> old = Map.copyOf(nodes);

        nodes.clear();
        restore("renamed", "second", "first", "b", "c");
        assertThat(call("b")).isEqualTo("served");

        nodes.putAll(old);
        assertThat(call("a")).startsWith("a belongs to cluster quorate (history first)");
    }

    @ParameterizedTest
    @CsvSource({"'early,own', true", "@shop, true", "parent, true", "staging, false", "@staging, false", "'', false"})
    void followsOnlyARestoreOfItsOwnLine(String origin, boolean isFollowed) {
        endpoints = List.of("a");
        restore("shop", "own", "parent", "a");
        assertThat(call("a")).isEqualTo("served");

        restore("shop", "new", origin, "a");

        assertThat(call("a")).startsWith(isFollowed ? "served" : "a belongs to");
    }

    @Test
    void followsNoCopyAtFewOfItsEndpoints() {
        found("shop", "own", "a", "b", "c");
        assertThat(call("a")).isEqualTo("served");

        nodes.clear();
        restore("staging", "copy", "own", "a");
        assertThat(call("a")).contains("history copy");

        found("shop", "own", "b");
        assertThat(call("b")).isEqualTo("served");
    }

    @Test
    void followsNoCopyWhileALeaderThatIsNotListedAnswers() {
        endpoints = List.of("a");
        found("shop", "own", "a", "b");
        assertThat(call("b")).isEqualTo("served");

        restore("staging", "copy", "own", "a");

        assertThat(call("a")).contains("history copy");
    }

    @Test
    void olderNodesOutvoteAStrangerUntilTheyAreUpgraded() {
        found("staging", "other", "a");
        older.put("b", new ClusterChoice.Unchecked("shop/own", "c"));
        older.put("c", new ClusterChoice.Unchecked("shop/own", "c"));
        assertThat(call("a")).contains("b to a cluster of an older release");
        assertThat(call("b")).isEqualTo("served");

        older.remove("c");
        assertThat(call("a")).contains("different clusters");

        found("shop", "own", "c");
        assertThat(call("c")).isEqualTo("served");
        assertThat(choice.get()).isEqualTo("shop/own");
    }

    @ParameterizedTest
    @CsvSource({"shop/own, ''", "shop/, ''", "'', a"})
    void olderNodesVoteForTheirUpgradedMember(String key, String leader) {
        found("shop", "own", "a");
        older.put("b", new ClusterChoice.Unchecked(key, leader));
        older.put("c", new ClusterChoice.Unchecked(key, leader));

        assertThat(call("a")).isEqualTo("served");
        assertThat(choice.get()).isEqualTo("shop/own");
    }

    @ParameterizedTest
    @CsvSource({"staging", "shop"})
    void theNameOfAnOlderNodeDecidesNothingUnlessItFitsOneCluster(String name) {
        found(name, "one", "a");
        found(name, "other", "b");
        older.put("c", new ClusterChoice.Unchecked("shop/", ""));

        assertThat(call("a")).contains("different clusters");
    }

    @Test
    void nodesThatHaveNotJoinedHaveNoVote() {
        found("shop", "own", "a");
        put("shop", List.of(), "", 0, "b", "c");

        assertThat(call("a")).isEqualTo("served");
    }

    @Test
    void followsNoRestoreWhileItsClusterAnswers() {
        found("quorate", "own", "a", "b", "c");
        assertThat(call("a")).isEqualTo("served");

        restore("quorate", "copy", "own", "a", "b");

        assertThat(call("a")).contains("history copy");
        assertThat(call("c")).isEqualTo("served");
    }

    @Test
    void followsNoCopyThatRanBesideItsCluster() {
        found("quorate", "own", "a");
        assertThat(call("a")).isEqualTo("served");
        restore("quorate", "copy", "own", "b", "c");
        assertThat(call("a")).isEqualTo("served");

        nodes.remove("a");

        assertThat(call("b")).contains("history copy");
    }

    @Test
    void followsNoRestoreUnderAnotherNameThanItWasGiven() {
        choice = choiceOf("shop");
        found("shop", "own", "a");
        assertThat(call("a")).isEqualTo("served");

        restore("staging", "copy", "own", "a", "b");

        assertThat(call("a")).contains("cluster staging");
    }
}
