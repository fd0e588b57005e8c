package io.quorate.calls;

import io.quorate.support.session.ClusterCheck;
import io.quorate.support.session.ClusterIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The cluster with which a client stays. Every call names it, and the {@link ClusterCheck} of any other cluster's node
 * refuses the call. Thread-safe.
 *
 * <ol>
 *   <li>The first call asks for the node's cluster, and is refused with the answer.
 *   <li>A {@link Survey} asks the other endpoints. The cluster with the most of them is chosen, and the call is
 *       repeated. After a tie, none is. Nodes that know no check serve the client meanwhile, and have a vote too.
 *   <li>A restore begins a new history. The client moves to it only if it comes from a backup of the chosen cluster,
 *       was restored after that last served the client, has most of the listed endpoints, and no endpoint answers for
 *       the chosen one any more. So a copy that runs beside its original gets no calls. The name may change with a
 *       restore, unless the client was given one.
 * </ol>
 */
public final class ClusterChoice implements Supplier<String> {

    /** What the choice needs of a client and its protocol. */
    public interface Protocol {

        /** The endpoints at which the client expects its cluster. */
        List<String> endpoints();

        /** Those of the endpoints that the client was given. */
        default List<String> listed() {
            return endpoints();
        }

        /** Makes a call without effect that names this cluster, and ends within {@link #probeNanos}. */
        CompletableFuture<Unchecked> probe(String endpoint, String expected);

        Failure failureOf(Throwable thrown);

        /** The name of the cluster that the client calls for other purposes; empty for none. */
        default String usualName() {
            return "";
        }

        /** A node's refusal, with another message. */
        RuntimeException reworded(Failure refusal, String message);
    }

    /**
     * What a node that knows no {@link ClusterCheck} tells when it serves a probe.
     *
     * @param key begins with its {@link ClusterIdentity#key}, or ends before the history, which the status of a
     *     namespace lacks; empty if the reply has neither
     * @param leader the endpoint of its leader; empty if the reply has none
     */
    public record Unchecked(String key, String leader) {

        boolean tells(ClusterIdentity cluster) {
            return !cluster.history().isEmpty() && (key.startsWith(cluster.key()) || key.equals(cluster.name() + "/"));
        }
    }

    private static final long PROBE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(1_500);

    /** Clocks drift apart by less than one part in so many. */
    private static final long DRIFT_PARTS = 1_000;

    /**
     * @param atNanos when the identity arrived
     * @param kin the origins of this cluster's restores, and of restores from an earlier backup of its line
     */
    private record Chosen(ClusterIdentity cluster, String key, long atNanos, Set<String> kin) {}

    private final String name;
    private final String question;
    private final Protocol protocol;
    private final LongSupplier nanoTime;
    private final PassedOver passedOver;

    private volatile @Nullable Chosen chosen;

    /** When the last call was sent that the chosen cluster has served. */
    private volatile long servedNanos;

    /** The endpoint that has served that call, which may be a leader that is not listed. */
    private volatile String servedAt = "";

    /** The survey that runs, or else the last one. */
    private CompletableFuture<?> survey = CompletableFuture.completedFuture(true);

    /** The votes of the last survey that has chosen nothing. */
    private volatile Survey.Votes tie = Survey.Votes.NONE;

    /**
     * @param name the name that the cluster must have; empty for any
     * @param warnings told once about each endpoint that is passed over
     */
    public ClusterChoice(String name, Protocol protocol, LongSupplier nanoTime, Consumer<String> warnings) {
        this.name = name;
        this.question = name + ClusterCheck.ASK;
        this.protocol = protocol;
        this.nanoTime = nanoTime;
        this.passedOver = new PassedOver(nanoTime, warnings);
    }

    /** How long a probe may take, so that a call with this timeout can still be repeated. */
    public static long probeNanos(Duration timeout) {
        long attemptNanos = Math.min(timeout.toNanos(), Routes.attemptTimeoutNanos(timeout.toNanos()));
        return Math.min(PROBE_NANOS_MAX, attemptNanos / 5 * 3);
    }

    /** Writes a warning to the application's log. */
    public static void log(String warning) {
        System.getLogger(ClusterChoice.class.getName()).log(System.Logger.Level.WARNING, warning);
    }

    /** What a call that is sent now must name as its cluster. */
    @Override
    public String get() {
        Chosen own = chosen;
        return own == null ? question : own.key;
    }

    /** The name of the chosen cluster; empty while there is none. */
    public String name() {
        Chosen own = chosen;
        return own == null ? "" : own.cluster.name();
    }

    /** Whether the client has found no cluster yet, and was told to find one of another name. */
    public boolean rulesOut(ClusterIdentity found) {
        return chosen == null && !hasName(found);
    }

    private String wantedName() {
        return name.isEmpty() && chosen == null ? protocol.usualName() : name;
    }

    private boolean hasName(ClusterIdentity found) {
        String wanted = wantedName();
        return wanted.isEmpty() || wanted.equals(found.name());
    }

    /** Whether an endpoint has turned the client away in the last seconds. */
    public boolean isPassedOver(String endpoint) {
        return passedOver.isRecent(endpoint);
    }

    /**
     * Makes one attempt at an endpoint, and repeats it if its refusal has led to a choice.
     *
     * @param isAboutData whether only a node that has joined a cluster serves the call
     * @param attempt sends the call with {@link #get}, and gets the time that is left of the timeout
     * @return whoever completes it first cancels the attempt
     */
    public <A> CompletableFuture<A> call(
            String endpoint, boolean isAboutData, long timeoutNanos, LongFunction<CompletableFuture<A>> attempt) {
        Outcome<A> result = new Outcome<>();
        send(endpoint, isAboutData, timeoutNanos, attempt, result);
        return result;
    }

    /**
     * The result of a call, which cancels its attempt if it ends first. Every command has one, so it uses no stage for
     * that.
     */
    private static final class Outcome<A> extends CompletableFuture<A> {
        private volatile @Nullable CompletableFuture<A> attempt;

        void follow(CompletableFuture<A> sent) {
            attempt = sent;
            cancelAttemptIf(isDone());
        }

        @Override
        public boolean complete(A value) {
            return cancelAttemptIf(super.complete(value));
        }

        @Override
        public boolean completeExceptionally(Throwable failure) {
            return cancelAttemptIf(super.completeExceptionally(failure));
        }

        @Override
        public boolean cancel(boolean mayInterrupt) {
            return cancelAttemptIf(super.cancel(mayInterrupt));
        }

        private boolean cancelAttemptIf(boolean hasEnded) {
            CompletableFuture<A> sent = attempt;
            if (hasEnded && sent != null && !sent.isDone()) {
                sent.cancel(false);
            }
            return hasEnded;
        }
    }

    private <A> void send(
            String endpoint,
            boolean isAboutData,
            long timeoutNanos,
            LongFunction<CompletableFuture<A>> attempt,
            Outcome<A> result) {
        String expected = get();
        long sentNanos = nanoTime.getAsLong();
        CompletableFuture<A> sent = attempt.apply(timeoutNanos);
        result.follow(sent);
        sent.whenComplete((reply, thrown) -> {
            if (thrown == null) {
                if (isAboutData) {
                    servedNanos = sentNanos;
                    servedAt = endpoint;
                }
                passedOver.onServed(endpoint);
                result.complete(reply);
            } else if (!result.isDone()) {
                Runnable repeat = () -> {
                    long left = timeoutNanos - (nanoTime.getAsLong() - sentNanos);
                    if (!result.isDone()) {
                        send(endpoint, isAboutData, Math.max(1, left), attempt, result);
                    }
                };
                onFailure(endpoint, expected, thrown, repeat, result::completeExceptionally);
            }
        });
    }

    /** Records a reply of a stream. It may have waited in a buffer, so it tells no time. */
    public void onReply(String endpoint) {
        passedOver.onServed(endpoint);
    }

    /**
     * Handles the failure of an attempt: runs either {@code repeat} or {@code fail}, now or after a survey.
     *
     * @param expected the cluster that the attempt has named
     */
    public void onFailure(
            String endpoint, String expected, Throwable thrown, Runnable repeat, Consumer<Throwable> fail) {
        Failure failure = protocol.failureOf(thrown);
        ClusterIdentity found = failure.cluster();
        if (found == null) {
            if (failure.kind() == Failure.Kind.UNKNOWN_CALLER) {
                passedOver.onRefused(endpoint, "refuses the credentials: " + failure.message());
            }
            fail.accept(thrown);
            return;
        }
        reconsider(endpoint, expected, found).whenComplete((done, never) -> {
            if (!get().equals(expected) && hasName(found)) {
                repeat.run();
            } else {
                fail.accept(protocol.reworded(failure, passOver(endpoint, found)));
            }
        });
    }

    /** Records an endpoint of another cluster, and returns what to tell the user. */
    private String passOver(String endpoint, ClusterIdentity found) {
        Chosen own = chosen;
        if (own == null && hasName(found)) {
            return "the endpoints belong to different clusters: "
                    + tie.describe()
                    + "; correct the endpoints, or name the cluster";
        }
        String problem = "belongs to "
                + found.describe()
                + ", and not to "
                + (own == null ? "cluster " + wantedName() : own.cluster.describe());
        passedOver.onRefused(endpoint, problem);
        return endpoint + " " + problem;
    }

    private CompletableFuture<?> reconsider(String endpoint, String expected, ClusterIdentity found) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Chosen own;
        synchronized (this) {
            own = chosen;
            if (!get().equals(expected) || !mayChoose(found)) {
                return CompletableFuture.completedFuture(true);
            }
            if (!survey.isDone()) {
                return survey;
            }
            survey = done;
        }
        String asked = (own == null ? name : own.key) + ClusterCheck.PROBE;
        List<String> known = new ArrayList<>(protocol.endpoints());
        if (own != null && !servedAt.isEmpty()) {
            known.add(servedAt);
        }
        Survey.Votes earlier = own == null ? tie : Survey.Votes.NONE;
        new Survey(protocol, known, asked, earlier, cluster -> own == null && mayChoose(cluster))
                .start(endpoint, found)
                .thenAccept(this::choose)
                .whenComplete((nothing, never) -> done.complete(true));
        return done;
    }

    private boolean mayChoose(ClusterIdentity found) {
        if (!hasName(found) || found.history().isEmpty()) {
            return false;
        }
        Chosen own = chosen;
        if (own == null) {
            return true;
        }
        if (Collections.disjoint(own.kin, found.origins())) {
            return false;
        }
        // By the clock of the chosen cluster, since that of this machine may be wrong.
        long servedMillis = Math.max(0, TimeUnit.NANOSECONDS.toMillis(servedNanos - own.atNanos));
        return found.wasRestoredAfter(own.cluster.clockMillis() + servedMillis - servedMillis / DRIFT_PARTS);
    }

    private synchronized void choose(Survey.Votes votes) {
        Map<String, ClusterIdentity> answers = votes.identified();
        Chosen own = chosen;
        if (own != null && answers.values().stream().anyMatch(at -> at.key().equals(own.key))) {
            return;
        }
        Optional<ClusterIdentity> winner =
                votes.winner(this::mayChoose).filter(best -> own == null || votes.isAtMostOf(protocol.listed(), best));
        if (winner.isEmpty()) {
            tie = votes;
            return;
        }
        servedNanos = nanoTime.getAsLong();
        Set<String> kin = new HashSet<>(own == null ? winner.get().origins() : own.kin);
        kin.add(winner.get().history());
        kin.add(ClusterIdentity.originNamed(winner.get().name()));
        chosen = new Chosen(winner.get(), winner.get().key(), servedNanos, kin);
        answers.forEach((endpoint, found) -> {
            // Another ID may be one of the same history, which only its node can tell.
            if (!found.name().equals(winner.get().name())) {
                passOver(endpoint, found);
            }
        });
    }
}
