package io.quorate.admin.service;

import io.quorate.admin.status.GroupStatus;
import io.quorate.admin.status.GroupStatuses;
import io.quorate.admin.v1.BackupPart;
import io.quorate.admin.v1.BackupRequest;
import io.quorate.admin.v1.RejectCommandReply;
import io.quorate.admin.v1.RejectCommandRequest;
import io.quorate.admin.v1.TakeSnapshotReply;
import io.quorate.admin.v1.TakeSnapshotRequest;
import io.quorate.admin.wire.CallFailure;
import io.quorate.admin.wire.ErrorCode;
import io.quorate.admin.wire.Recipient;
import io.quorate.api.Replica;
import io.quorate.kv.v1.ClusterHealthReply;
import io.quorate.kv.v1.ClusterHealthRequest;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.runtime.backup.BackupTaker;
import io.quorate.runtime.group.ApplicationGroup;
import io.quorate.runtime.group.Group;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Answers the calls of operators for the groups of an application's node. It does no authorization. Methods throw or
 * fail with what {@link #FAILURES} maps.
 */
public final class ApplicationService implements AutoCloseable {

    /** It names no leader's address: the port forwards to the leader itself. */
    public static final CallFailures FAILURES = new CallFailures(leader -> "", Optional::empty);

    private static final MemberRelay<StatusRequest, StatusReply> STATUS =
            new MemberRelay<>("admin-status", StatusRequest.parser(), StatusReply.parser());
    private static final MemberRelay<ClusterHealthRequest, ClusterHealthReply> HEALTH =
            new MemberRelay<>("admin-health", ClusterHealthRequest.parser(), ClusterHealthReply.parser());
    private static final MemberRelay<TakeSnapshotRequest, TakeSnapshotReply> SNAPSHOT =
            new MemberRelay<>("admin-snapshot", TakeSnapshotRequest.parser(), TakeSnapshotReply.parser());
    private static final MemberRelay<RejectCommandRequest, RejectCommandReply> REJECT =
            new MemberRelay<>("admin-reject", RejectCommandRequest.parser(), RejectCommandReply.parser());

    /** The most groups that an error lists. */
    private static final int LISTED_MAX = 20;

    private final GroupStatuses statuses;
    private final Transfers transfers = new Transfers();
    private final Transfers.Limit backups = BackupSender.newLimit();

    public ApplicationService(GroupStatuses statuses) {
        this.statuses = statuses;
    }

    /** Answers from now on what the other members of this replica's group pass on. */
    public void answerPeers(Replica replica) {
        Group group = Group.of(replica);
        int number = group.context().group();
        STATUS.serve(group, FAILURES, request -> ownStatus(open(number), request));
        HEALTH.serve(
                group,
                FAILURES,
                request -> CompletableFuture.completedStage(open(number).clusterHealth()));
        SNAPSHOT.serve(group, FAILURES, request -> answers(group).takeSnapshot());
        REJECT.serve(
                group,
                FAILURES,
                request -> replica.admin()
                        .rejectCommand(request.getPosition())
                        .thenApply(done -> RejectCommandReply.getDefaultInstance()));
    }

    /**
     * The status of a member.
     *
     * @param timeout how long to wait if it is another node
     */
    public CompletionStage<StatusReply> status(Recipient to, StatusRequest request, Duration timeout) {
        GroupStatus status = chosen(to);
        return to.member()
                .map(member -> STATUS.call(Group.of(status.replica()), member, request, timeout))
                .orElseGet(() -> ownStatus(status, request));
    }

    private static CompletionStage<StatusReply> ownStatus(GroupStatus status, StatusRequest request) {
        return request.getDigest()
                ? status.replica().admin().digest().thenApply(found -> DigestFields.with(status.status(request), found))
                : CompletableFuture.completedStage(status.status(request).build());
    }

    /** The health of a group, as its leader sees it. */
    public CompletionStage<ClusterHealthReply> clusterHealth(Recipient to, Duration timeout) {
        Group group = group(to);
        return new PromptOperations(group)
                .view()
                .thenCompose(
                        view -> HEALTH.call(group, view.node(), ClusterHealthRequest.getDefaultInstance(), timeout));
    }

    /** Makes a member take a snapshot. */
    public CompletionStage<TakeSnapshotReply> takeSnapshot(Recipient to, Duration timeout) {
        Group group = group(to);
        return to.member()
                .map(member -> SNAPSHOT.call(group, member, TakeSnapshotRequest.getDefaultInstance(), timeout))
                .orElseGet(() -> answers(group).takeSnapshot());
    }

    /** Makes a member reject the failed command at which it waits. */
    public CompletionStage<RejectCommandReply> rejectCommand(
            Recipient to, RejectCommandRequest request, Duration timeout) {
        Group group = group(to);
        return REJECT.call(group, to.member().orElse(group.context().self()), request, timeout)
                .exceptionally(failure -> {
                    throw rejectionFailed(FAILURES.of(failure));
                });
    }

    /** Unless the member has refused, it may have got the request, and may still carry it out. */
    private static CallFailure rejectionFailed(CallFailure failure) {
        return failure.detail().getCode().equals(ErrorCode.INVALID_OPERATION.name())
                ? failure
                : new CallFailure(ErrorCode.OUTCOME_UNKNOWN, failure.detail().getMessage());
    }

    /** Starts to send a backup of this node's replica. */
    public OutgoingStream<BackupPart> backup(Recipient to, BackupRequest request, ReplySink<BackupPart> sink) {
        BackupTaker taker = ownGroup(to).backups();
        return transfers.begin(backups, sink, new BackupSender(taker, request));
    }

    /** The refusal of a call that is meant for another cluster, or asks which one this is. */
    public Optional<CallFailure> otherCluster(Recipient to, String expected) {
        Optional<GroupStatus> named =
                to.group().isPresent() ? statuses.of(to.group().getAsInt()) : Optional.empty();
        return named.or(() -> statuses.openGroups().stream().findFirst().flatMap(statuses::of))
                .flatMap(status ->
                        ApplicationGroup.of(status.replica()).clusterCheck().refusal(expected, false))
                .map(CallFailure::otherCluster);
    }

    /** The answers of this node's replica. */
    public AdminAnswers answers(Recipient to) {
        return answers(ownGroup(to).group());
    }

    private static AdminAnswers answers(Group group) {
        return new AdminAnswers(group, new PromptOperations(group));
    }

    private ApplicationGroup ownGroup(Recipient to) {
        if (to.member().isPresent()) {
            throw invalid("this request cannot be passed on to another member");
        }
        return ApplicationGroup.of(chosen(to).replica());
    }

    private Group group(Recipient to) {
        return Group.of(chosen(to).replica());
    }

    private GroupStatus chosen(Recipient to) {
        if (to.group().isPresent()) {
            return open(to.group().getAsInt());
        }
        List<Integer> open = statuses.openGroups();
        if (open.size() != 1) {
            throw invalid(groups(open) + (open.isEmpty() ? "" : "; choose one with --group"));
        }
        return open(open.get(0));
    }

    private GroupStatus open(int number) {
        return statuses.of(number)
                .orElseThrow(() -> invalid(
                        statuses.hasManyGroups()
                                ? "group " + number + " is not open here: " + groups(statuses.openGroups())
                                : "this replica has no numbered groups: leave out --group"));
    }

    private static String groups(List<Integer> open) {
        if (open.isEmpty()) {
            return "this node has no open group";
        }
        return "this node has the groups "
                + open.stream().limit(LISTED_MAX).map(String::valueOf).collect(Collectors.joining(", "))
                + (open.size() > LISTED_MAX ? " and " + (open.size() - LISTED_MAX) + " more" : "");
    }

    private static CallFailure invalid(String problem) {
        return new CallFailure(ErrorCode.INVALID_OPERATION, problem);
    }

    /** Aborts the backups that are being sent. */
    @Override
    public void close() {
        transfers.close();
    }
}
