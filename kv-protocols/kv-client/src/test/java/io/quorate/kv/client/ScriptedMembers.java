package io.quorate.kv.client;

import io.quorate.admin.v1.ChangeMembersReply;
import io.quorate.admin.v1.ChangeMembersRequest;
import io.quorate.admin.v1.Member;
import io.quorate.admin.v1.MembersReply;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.v1.ErrorDetail;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** The members that a {@link ScriptedNode} lists and changes; at first, voters 1 to 3. */
final class ScriptedMembers {

    /** What happens to a request for a change. */
    enum Fate {
        DONE,
        REQUEST_LOST,
        ANSWER_LOST,
        /** Another operator adds node 9 first. */
        OVERTAKEN,
        FORBIDDEN,
        /** The node that answers has left, and a new epoch begins. */
        ANSWERER_LEFT
    }

    /** The fates of the next requests; later ones are done. */
    final Queue<Fate> fates = new ArrayDeque<>();

    private final MembersReply.Builder present = MembersReply.newBuilder().setNode(1);
    private int requests;

    ScriptedMembers() {
        present.getEngineBuilder().setName("raft");
        IntStream.rangeClosed(1, 3).forEach(node -> present.addMembers(voter(node)));
    }

    private static Member voter(int node) {
        return Member.newBuilder()
                .setNode(node)
                .setAddress("peer:" + node)
                .setVotes(true)
                .build();
    }

    CompletableFuture<MembersReply> list() {
        return CompletableFuture.completedFuture(present.build());
    }

    CompletableFuture<ChangeMembersReply> change(ChangeMembersRequest request) {
        requests++;
        return switch (fates.isEmpty() ? Fate.DONE : fates.remove()) {
            case DONE -> decide(request);
            case REQUEST_LOST -> silence();
            case ANSWER_LOST -> decide(request).thenCompose(lost -> silence());
            case OVERTAKEN -> {
                present.addMembers(voter(9)).setVersion(present.getVersion() + 1);
                yield decide(request);
            }
            case ANSWERER_LEFT -> {
                present.setEpoch(present.getEpoch() + 1);
                yield decide(request)
                        .thenApply(reply -> reply.toBuilder().setLeft(true).build());
            }
            case FORBIDDEN -> refusal(KvErrorCode.ADMIN_CLOSED);
        };
    }

    private CompletableFuture<ChangeMembersReply> decide(ChangeMembersRequest request) {
        if (request.getExpectedVersion() != present.getVersion()) {
            return refusal(KvErrorCode.STALE_MEMBERSHIP);
        }
        present.clearMembers().addAllMembers(request.getMembersList());
        present.setVersion(present.getVersion() + 1);
        return CompletableFuture.completedFuture(ChangeMembersReply.getDefaultInstance());
    }

    private static CompletableFuture<ChangeMembersReply> silence() {
        return CompletableFuture.failedFuture(KvFailure.silence(KvErrorCode.UNAVAILABLE, "", true));
    }

    private static CompletableFuture<ChangeMembersReply> refusal(String code) {
        return CompletableFuture.failedFuture(
                KvFailure.answer(ErrorDetail.newBuilder().setCode(code).build()));
    }

    List<Integer> nodes() {
        return present.getMembersList().stream().map(Member::getNode).toList();
    }

    /** How many changes were requested. */
    int requests() {
        return requests;
    }
}
