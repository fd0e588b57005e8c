package io.quorate.it;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.etcd.v3.CompactionRequest;
import io.quorate.kv.etcd.v3.CompactionResponse;
import io.quorate.kv.etcd.v3.DeleteRangeRequest;
import io.quorate.kv.etcd.v3.DeleteRangeResponse;
import io.quorate.kv.etcd.v3.LeaseGrantRequest;
import io.quorate.kv.etcd.v3.LeaseGrantResponse;
import io.quorate.kv.etcd.v3.LeaseRevokeRequest;
import io.quorate.kv.etcd.v3.LeaseRevokeResponse;
import io.quorate.kv.etcd.v3.PutRequest;
import io.quorate.kv.etcd.v3.PutResponse;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.etcd.v3.WatchCreateRequest;
import io.quorate.kv.etcd.v3.WatchRequest;
import io.quorate.kv.etcd.v3.WatchResponse;
import io.quorate.kv.protocol.KvTls;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A gRPC client of etcd's API that never retries. */
record EtcdClient(ManagedChannel channel, Metadata headers) {

    EtcdClient(String address, Optional<KvTls> tls) {
        this(
                Grpc.newChannelBuilder(address, credentials(tls))
                        .maxInboundMessageSize(Integer.MAX_VALUE)
                        .build(),
                new Metadata());
    }

    private static ChannelCredentials credentials(Optional<KvTls> tls) {
        if (tls.isEmpty()) {
            return InsecureChannelCredentials.create();
        }
        TlsChannelCredentials.Builder builder =
                TlsChannelCredentials.newBuilder().trustManager(tls.get().trustManagers());
        return (tls.get().key().isPresent() ? builder.keyManager(tls.get().keyManagers()) : builder).build();
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /** A client on the same connection that sends one header. */
    EtcdClient with(String name, String value) {
        Metadata other = new Metadata();
        other.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value);
        return new EtcdClient(channel, other);
    }

    <A extends Message> A call(String name, Message.Builder request, A replyType) {
        return open(name, request, replyType).next();
    }

    /** Starts a call with its only request, and does not wait. */
    <A extends Message> Replies<A> open(String name, Message.Builder request, A replyType) {
        Message built = request.build();
        Replies<A> replies = new Replies<>(channel.newCall(
                EtcdMethod.describe(name, built.getDefaultInstanceForType(), replyType), CallOptions.DEFAULT));
        Metadata sent = new Metadata();
        sent.merge(headers);
        replies.call.start(replies, sent);
        replies.call.request(1);
        replies.call.sendMessage(built);
        replies.call.halfClose();
        return replies;
    }

    long put(String key, String value) {
        return put(key, value, 0);
    }

    /** Returns the revision of the put. */
    long put(String key, String value, long lease) {
        return call(
                        "KV/Put",
                        PutRequest.newBuilder()
                                .setKey(bytes(key))
                                .setValue(bytes(value))
                                .setLease(lease),
                        PutResponse.getDefaultInstance())
                .getHeader()
                .getRevision();
    }

    void delete(String key) {
        call(
                "KV/DeleteRange",
                DeleteRangeRequest.newBuilder().setKey(bytes(key)),
                DeleteRangeResponse.getDefaultInstance());
    }

    RangeResponse from(String key) {
        return call(
                "KV/Range",
                RangeRequest.newBuilder().setKey(bytes(key)).setRangeEnd(bytes("\0")),
                RangeResponse.getDefaultInstance());
    }

    long grant() {
        return call(
                        "Lease/LeaseGrant",
                        LeaseGrantRequest.newBuilder().setTTL(600),
                        LeaseGrantResponse.getDefaultInstance())
                .getID();
    }

    void revoke(long lease) {
        call(
                "Lease/LeaseRevoke",
                LeaseRevokeRequest.newBuilder().setID(lease),
                LeaseRevokeResponse.getDefaultInstance());
    }

    void compact(long revision) {
        call(
                "KV/Compact",
                CompactionRequest.newBuilder().setRevision(revision),
                CompactionResponse.getDefaultInstance());
    }

    /** Starts to watch one key. The first reply tells that the watch is created. */
    Replies<WatchResponse> watch(String key, long from) {
        return open(
                "Watch/Watch",
                WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setKey(bytes(key))
                                .setStartRevision(from)),
                WatchResponse.getDefaultInstance());
    }

    void close() {
        channel.shutdownNow();
    }

    /** The replies of one call. It reads one reply ahead. */
    static final class Replies<A> extends ClientCall.Listener<Message> {
        private final ClientCall<Message, Message> call;
        private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();

        private Replies(ClientCall<Message, Message> call) {
            this.call = call;
        }

        @Override
        public void onMessage(Message reply) {
            received.add(reply);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            received.add(status);
        }

        /** Waits for the next reply, and throws the status if the call ends first. */
        // Replies are parsed as this type.
        @SuppressWarnings("unchecked")
        A next() {
            Object next;
            try {
                next = received.take();
            } catch (InterruptedException e) {
                throw new AssertionError("no reply", e);
            }
            if (next instanceof Status status) {
                throw status.asRuntimeException();
            }
            call.request(1);
            return (A) next;
        }

        boolean hasNothing() {
            return received.isEmpty();
        }

        void cancel() {
            call.cancel("the test gives up", null);
        }
    }
}
