package io.quorate.server.frontend;

import com.google.protobuf.Message;
import io.quorate.admin.v1.MembersReply;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.ErrorDetail;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The calls of operators in a further namespace. Its members follow the catalog, and have no addresses of their own, so
 * replies and redirects get those of their nodes.
 */
record NamespaceAdministration(KvService calls, MemberAddresses addresses) implements KvService {
    // The cast is safe: the translated reply has the same type as the original.
    @SuppressWarnings("unchecked")
    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
        if (method == KvMethod.CHANGE_MEMBERS || method == KvMethod.FOUND) {
            return CompletableFuture.failedStage(KvFailure.answer(
                    KvErrorCode.INVALID_OPERATION,
                    "the cluster places the replicas of a namespace: use 'quorate cluster rebalance', 'quorate cluster drain' or 'quorate namespace update'. To change the cluster's nodes, name no namespace",
                    false));
        }
        return calls.call(method, request).handle((reply, failure) -> {
            if (failure != null) {
                throw withAddress(KvFailure.of(failure));
            }
            return reply instanceof MembersReply members ? (A) withAddresses(members) : reply;
        });
    }

    private MembersReply withAddresses(MembersReply members) {
        MembersReply.Builder reply = members.toBuilder();
        reply.getMembersBuilderList().forEach(member -> member.setClientAddress(addresses.of(member.getNode())));
        return reply.build();
    }

    private KvFailure withAddress(KvFailure failure) {
        ErrorDetail detail = failure.detail();
        return detail.getLeader() == 0
                ? failure
                : KvFailure.answer(detail.toBuilder()
                        .setLeaderClientAddress(addresses.of(detail.getLeader()))
                        .build());
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
        return calls.open(method, request, sink);
    }
}
