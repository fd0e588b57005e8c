package io.quorate.kv.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.quorate.admin.wire.Headers;
import io.quorate.admin.wire.Recipient;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvToken;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The headers of each call: a bearer token in {@code authorization}, and {@code quorate-forwarded} if the node must not
 * forward the call, because the sender is itself a forwarding node or follows redirects to the leader. A node also
 * names its history, in {@code quorate-history}, and a client may name a namespace, in {@code quorate-namespace}, and
 * its cluster, in {@code quorate-cluster}.
 */
final class CallHeaders {

    private static final Metadata.Key<String> AUTHORIZATION = key(Headers.AUTHORIZATION);
    private static final Metadata.Key<String> FORWARDED = key("quorate-forwarded");
    private static final Metadata.Key<String> HISTORY = key("quorate-history");
    private static final Metadata.Key<String> NAMESPACE = key("quorate-namespace");
    private static final Metadata.Key<String> CLUSTER = key(Headers.CLUSTER);
    private static final Metadata.Key<String> GROUP = key(Recipient.GROUP_HEADER);

    private CallHeaders() {}

    /** The headers of a client's calls. */
    static Metadata of(KvSecurity security, String endpoint) {
        Metadata headers = new Metadata();
        security.tokenAt(endpoint).ifPresent(token -> headers.put(AUTHORIZATION, Headers.bearer(token.secret())));
        if (security.forwards()) {
            headers.put(FORWARDED, "1");
        }
        security.history().ifPresent(id -> headers.put(HISTORY, id));
        security.namespace().ifPresent(name -> headers.put(NAMESPACE, name));
        security.recipient().headers().forEach((name, value) -> headers.put(key(name), value));
        return headers;
    }

    /** Names in each call the cluster that the client expects when the call starts. */
    static ClientInterceptor naming(Supplier<String> cluster) {
        return new ClientInterceptor() {
            @Override
            public <Q, A> ClientCall<Q, A> interceptCall(
                    MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
                return new ForwardingClientCall.SimpleForwardingClientCall<>(next.newCall(method, options)) {
                    @Override
                    public void start(ClientCall.Listener<A> listener, Metadata headers) {
                        String expected = cluster.get();
                        if (!expected.isEmpty()) {
                            headers.put(CLUSTER, expected);
                        }
                        super.start(listener, headers);
                    }
                };
            }
        };
    }

    static Optional<KvToken> token(Metadata headers) {
        return Headers.token(headers.get(AUTHORIZATION)).map(KvToken::shown);
    }

    /** Whether the call is for a group of a {@code ReplicaNode}. */
    static boolean namesGroup(Metadata headers) {
        return headers.containsKey(GROUP);
    }

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    static boolean isForwarded(Metadata headers) {
        return headers.containsKey(FORWARDED);
    }

    static Optional<String> namespace(Metadata headers) {
        return Optional.ofNullable(headers.get(NAMESPACE));
    }

    static String cluster(Metadata headers) {
        return Objects.requireNonNullElse(headers.get(CLUSTER), "");
    }

    static Optional<String> history(Metadata headers) {
        return Optional.ofNullable(headers.get(HISTORY));
    }
}
