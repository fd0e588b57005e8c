package io.quorate.admin.status;

import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.FailedCommands;
import io.quorate.api.FeedStatus;
import io.quorate.api.MemberVersions;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.health.Concern;
import io.quorate.kv.health.NodeHealth;
import io.quorate.kv.v1.ClusterHealthReply;
import io.quorate.kv.v1.FailedCommandStatus;
import io.quorate.kv.v1.FeedReach;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.PastSecond;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.group.Group;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The status of an application's replica. Thread-safe; no method blocks. */
public final class GroupStatus {

    private static final String MODE = "application";

    private static final long HISTORY_NANOS = TimeUnit.SECONDS.toNanos(RecentHistory.SECONDS_MAX);

    private final Replica replica;
    private final Consumer<StatusReply.Builder> node;
    private final MemberReport member;
    private final RecentHistory history;
    private volatile long viewedNanos = System.nanoTime() - HISTORY_NANOS;
    private int sampledGeneration;

    /** @param node adds the fields of the replica's node */
    GroupStatus(Replica replica, Consumer<StatusReply.Builder> node) {
        this.replica = replica;
        this.node = node;
        this.member = new MemberReport(
                Group.of(replica),
                replica::links,
                peer -> "",
                Group.of(replica).context().host().isPresent());
        this.history = new RecentHistory(replica.engine());
        this.sampledGeneration = generation().map(Generation::number).orElse(0);
    }

    /** Whether a status is that of an application's replica, and not of a key-value server. */
    public static boolean isOfApplication(StatusReply status) {
        return status.getMode().equals(MODE);
    }

    public Replica replica() {
        return replica;
    }

    /** The present status, without a digest. */
    public StatusReply.Builder status(StatusRequest request) {
        StatusReply.Builder status = StatusReply.newBuilder()
                .setNode(replica.engine().status().node().value())
                .setCluster(Group.of(replica).context().cluster().name())
                .setMode(MODE)
                .setConfiguredEngine(replica.configuredEngine());
        member.addTo(status);
        replica.failure().ifPresent(failure -> addFailure(status, failure));
        addVersions(status, replica.versions());
        addFailedCommands(status, replica.admin().failedCommands());
        replica.admin().feedStatus().ifPresent(feed -> addFeed(status, feed));
        replica.history().id().ifPresent(status::setHistory);
        replica.transportChange().ifPresent(change -> StatusNotes.transportChange(status, change));
        replica.concerns().forEach(concern -> StatusNotes.concern(status, concern));
        replica.admin().backupStatus().ifPresent(backup -> BackupReport.addTo(status, backup, Instant.now()));
        replica.admin().progress().forEach(each -> StatusNotes.operation(status, each));
        node.accept(status);
        StatusNotes.explainConcerns(status);
        if (request.hasPastAfterMillis()) {
            status.setPast(history().after(request.getPastAfterMillis()));
        }
        return status;
    }

    private static void addVersions(StatusReply.Builder status, MemberVersions versions) {
        status.setApplicationVersionInUse(versions.inUse());
        for (MemberStatus.Builder each : status.getMembersBuilderList()) {
            each.setApplicationVersion(versions.members().getOrDefault(NodeId.of(each.getNode()), 0));
        }
    }

    private static void addFeed(StatusReply.Builder status, FeedStatus feed) {
        FeedReach.Builder fields = status.getFeedBuilder()
                .setOldest(feed.oldest())
                .setDiskBytes(feed.diskBytes())
                .setFetching(feed.isFetching())
                .setFailures(feed.failures())
                .setProblem(feed.problem().orElse(""));
        feed.age().ifPresent(age -> fields.setAgeMillis(age.toMillis()));
        for (FeedStatus.Reader reader : feed.readers()) {
            fields.addReadersBuilder().setName(reader.name()).setLag(reader.lag());
        }
    }

    private static void addFailedCommands(StatusReply.Builder status, FailedCommands failed) {
        FailedCommandStatus.Builder fields = status.getFailedCommandsBuilder();
        failed.pending()
                .ifPresent(pending -> fields.setWaitingPosition(pending.position())
                        .setCause(pending.type() + (pending.message().isEmpty() ? "" : ": " + pending.message())));
        failed.awaited().forEach(member -> fields.addAwaited(member.value()));
        failed.lastRejected().ifPresent(last -> fields.setRejectedPosition(last.position()));
    }

    /** A replica may have failed for damage in its files, while its engine only reports a close. */
    private static void addFailure(StatusReply.Builder status, ConsensusError failure) {
        status.setHealth(NodeHealth.FAILED.word());
        if (!status.getExplanation().contains(failure.message())) {
            StatusNotes.explain(status, failure.message());
        }
    }

    /**
     * The health of the whole group. Of the members' concerns, it considers only this replica's.
     *
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.NotLeader} if this replica does not lead
     */
    public ClusterHealthReply clusterHealth() {
        boolean hasConcern = Concern.allOf(
                        status(StatusRequest.getDefaultInstance()).build())
                .stream()
                .anyMatch(Concern::degrades);
        ClusterHealthReply health = member.clusterHealth(peer -> "", any -> hasConcern);
        return replica.admin().failedCommands().pending().isPresent()
                ? health.toBuilder()
                        .setHealth(ClusterVerdict.State.WAITING.health())
                        .build()
                : health;
    }

    /**
     * As {@link Readiness#problem}, but also for a replica that has failed, is no member, or waits at a failed command.
     */
    public CompletionStage<Optional<String>> readProblem() {
        EngineStatus status = replica.engine().status();
        Optional<String> problem = replica.failure().map(failure -> "has failed: " + failure.message());
        if (status.health() == EngineStatus.Health.RUNNING
                && !status.membership().contains(status.node())) {
            problem = problem.or(() -> Optional.of("is not a member"));
        }
        problem = problem.or(() -> replica.admin()
                .failedCommands()
                .pending()
                .map(pending -> "waits at the failed command at position " + pending.position()));
        return problem.isPresent() ? CompletableFuture.completedFuture(problem) : Readiness.problem(replica.engine());
    }

    /** The recent history, for someone who views it. */
    public RecentHistory history() {
        viewedNanos = System.nanoTime();
        return history;
    }

    /** Whether the history was viewed within the time that it covers. */
    boolean isViewed() {
        return System.nanoTime() - viewedNanos < HISTORY_NANOS;
    }

    /** Records the second that ends now. */
    synchronized void sample() {
        generation().filter(now -> now.number() > sampledGeneration).ifPresent(now -> {
            sampledGeneration = now.number();
            history.engineChanged(now);
        });
        history.sample(member.progress(), PastSecond.newBuilder());
    }

    private Optional<Generation> generation() {
        return Group.of(replica).generations().generation();
    }
}
