package io.quorate.admin.port;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.quorate.group.v1.AcknowledgeReply;
import io.quorate.group.v1.AcknowledgeRequest;
import io.quorate.group.v1.CloseSessionReply;
import io.quorate.group.v1.CloseSessionRequest;
import io.quorate.group.v1.Failure;
import io.quorate.group.v1.FeedReply;
import io.quorate.group.v1.FeedRequest;
import io.quorate.group.v1.MembersReply;
import io.quorate.group.v1.MembersRequest;
import io.quorate.group.v1.OpenSessionReply;
import io.quorate.group.v1.OpenSessionRequest;
import io.quorate.group.v1.QueryReply;
import io.quorate.group.v1.QueryRequest;
import io.quorate.group.v1.SubmitReply;
import io.quorate.group.v1.SubmitRequest;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Calls a client port by the protocol alone, as a program in another language does. */
record GroupCaller(PortClient client) implements AutoCloseable {

    static final String SERVICE = "quorate.group.v1.GroupService/";

    GroupCaller(String address) {
        this(new PortClient(address));
    }

    static SubmitRequest.Builder command(String text) {
        return SubmitRequest.newBuilder().setCommand(ByteString.copyFromUtf8(text));
    }

    static SubmitRequest.Builder command(String text, String session, long sequence) {
        return command(text).setSession(session).setSequence(sequence);
    }

    static QueryRequest.Builder named(String name) {
        return QueryRequest.newBuilder().setName(name);
    }

    MembersReply members() {
        return client.call(SERVICE + "Members", MembersRequest.getDefaultInstance(), MembersReply.getDefaultInstance());
    }

    SubmitReply submit(SubmitRequest.Builder request) {
        return client.call(SERVICE + "Submit", request.build(), SubmitReply.getDefaultInstance());
    }

    /** The result of a command, which is repeated as the protocol says. */
    String result(SubmitRequest.Builder request) {
        return retried(() -> submit(request)).getResult().getValue().toStringUtf8();
    }

    QueryReply query(QueryRequest.Builder request) {
        return client.call(SERVICE + "Query", request.build(), QueryReply.getDefaultInstance());
    }

    long sum() {
        return Long.parseLong(
                retried(() -> query(named("sum"))).getResult().getValue().toStringUtf8());
    }

    String openOnce() {
        return client.call(
                        SERVICE + "OpenSession",
                        OpenSessionRequest.getDefaultInstance(),
                        OpenSessionReply.getDefaultInstance())
                .getSession();
    }

    String open() {
        return retried(this::openOnce);
    }

    void acknowledge(String session, long sequence) {
        client.call(
                SERVICE + "Acknowledge",
                AcknowledgeRequest.newBuilder()
                        .setSession(session)
                        .setAcknowledged(sequence)
                        .build(),
                AcknowledgeReply.getDefaultInstance());
    }

    void closeSession(String session) {
        client.call(
                SERVICE + "CloseSession",
                CloseSessionRequest.newBuilder().setSession(session).build(),
                CloseSessionReply.getDefaultInstance());
    }

    Iterator<FeedReply> feed(String after) {
        return client.open(
                SERVICE + "Feed", FeedRequest.newBuilder().setAfter(after).build(), FeedReply.getDefaultInstance());
    }

    /** Repeats a call while the group is unavailable; the test's timeout ends that. */
    static <T> T retried(Supplier<T> call) {
        while (true) {
            try {
                return call.get();
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.UNAVAILABLE) {
                    throw e;
                }
                LockSupport.parkNanos(20_000_000);
            }
        }
    }

    static Failure failureOf(ThrowingCallable call) {
        StatusRuntimeException thrown = catchThrowableOfType(StatusRuntimeException.class, call);
        Metadata.Key<Failure> key =
                Metadata.Key.of("quorate-error-bin", ProtoUtils.metadataMarshaller(Failure.getDefaultInstance()));
        return Optional.ofNullable(thrown)
                .map(StatusRuntimeException::getTrailers)
                .map(trailers -> trailers.get(key))
                .orElseThrow(() -> new AssertionError("the call has no Failure", thrown));
    }

    @Override
    public void close() {
        client.close();
    }
}
