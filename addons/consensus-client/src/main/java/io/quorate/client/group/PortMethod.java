package io.quorate.client.group;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.group.v1.AcknowledgeReply;
import io.quorate.group.v1.AcknowledgeRequest;
import io.quorate.group.v1.CancelReply;
import io.quorate.group.v1.CancelRequest;
import io.quorate.group.v1.CloseSessionReply;
import io.quorate.group.v1.CloseSessionRequest;
import io.quorate.group.v1.MembersReply;
import io.quorate.group.v1.MembersRequest;
import io.quorate.group.v1.OpenSessionReply;
import io.quorate.group.v1.OpenSessionRequest;
import io.quorate.group.v1.ProbeReply;
import io.quorate.group.v1.ProbeRequest;
import io.quorate.group.v1.QueryReply;
import io.quorate.group.v1.QueryRequest;
import io.quorate.group.v1.SubmitReply;
import io.quorate.group.v1.SubmitRequest;
import java.util.function.BiFunction;

/**
 * A method of the client port that has one reply.
 *
 * @param reply any instance of its reply
 * @param inCluster returns a request that names a cluster
 * @param <Q> its request
 * @param <A> its reply
 */
public record PortMethod<Q extends Message, A extends Message>(
        ByteString name, A reply, BiFunction<Q, String, Q> inCluster) {

    static final PortMethod<MembersRequest, MembersReply> MEMBERS = new PortMethod<>(
            ByteString.copyFromUtf8("Members"),
            MembersReply.getDefaultInstance(),
            (request, cluster) -> request.toBuilder().setCluster(cluster).build());

    /** Only within a stream. */
    public static final PortMethod<CancelRequest, CancelReply> CANCEL = new PortMethod<>(
            ByteString.copyFromUtf8("Cancel"), CancelReply.getDefaultInstance(), (request, cluster) -> request);

    static final PortMethod<QueryRequest, QueryReply> QUERY = new PortMethod<>(
            ByteString.copyFromUtf8("Query"),
            QueryReply.getDefaultInstance(),
            (request, cluster) -> request.toBuilder().setCluster(cluster).build());
    static final PortMethod<SubmitRequest, SubmitReply> SUBMIT = new PortMethod<>(
            ByteString.copyFromUtf8("Submit"),
            SubmitReply.getDefaultInstance(),
            (request, cluster) -> request.toBuilder().setCluster(cluster).build());
    static final PortMethod<ProbeRequest, ProbeReply> PROBE = new PortMethod<>(
            ByteString.copyFromUtf8("Probe"),
            ProbeReply.getDefaultInstance(),
            (request, cluster) -> request.toBuilder().setCluster(cluster).build());
    static final PortMethod<AcknowledgeRequest, AcknowledgeReply> ACKNOWLEDGE = new PortMethod<>(
            ByteString.copyFromUtf8("Acknowledge"),
            AcknowledgeReply.getDefaultInstance(),
            (request, cluster) -> request.toBuilder().setCluster(cluster).build());
    static final PortMethod<OpenSessionRequest, OpenSessionReply> OPEN_SESSION = new PortMethod<>(
            ByteString.copyFromUtf8("OpenSession"),
            OpenSessionReply.getDefaultInstance(),
            (request, cluster) -> request.toBuilder().setCluster(cluster).build());
    static final PortMethod<CloseSessionRequest, CloseSessionReply> CLOSE_SESSION = new PortMethod<>(
            ByteString.copyFromUtf8("CloseSession"),
            CloseSessionReply.getDefaultInstance(),
            (request, cluster) -> request.toBuilder().setCluster(cluster).build());
}
