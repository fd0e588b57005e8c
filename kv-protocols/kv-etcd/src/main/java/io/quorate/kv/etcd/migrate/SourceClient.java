package io.quorate.kv.etcd.migrate;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.quorate.api.HostPort;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.etcd.v3.AuthenticateRequest;
import io.quorate.kv.etcd.v3.AuthenticateResponse;
import io.quorate.kv.etcd.v3.LeaseLeasesRequest;
import io.quorate.kv.etcd.v3.LeaseLeasesResponse;
import io.quorate.kv.etcd.v3.LeaseStatus;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveRequest;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveResponse;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.etcd.v3.ResponseHeader;
import io.quorate.kv.migration.MigrationSource;
import io.quorate.kv.protocol.Backoff;
import io.quorate.kv.protocol.KvTls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client of the etcd cluster that is being copied. It retries an unanswered call at the next member, and renews an
 * expired token. All replies must come from one cluster, and from members that have a leader. Its methods block, and
 * throw a {@link SourceException} on failure.
 */
final class SourceClient implements AutoCloseable {

    /** A larger reply fails with RESOURCE_EXHAUSTED. */
    private static final int REPLY_BYTES_MAX = 64 << 20;

    private static final Backoff RETRIES = Backoff.exponential(Duration.ofMillis(100), Duration.ofSeconds(2));
    private static final int ATTEMPTS_EACH = 3;

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private record Endpoint(HostPort address, ManagedChannel channel) {}

    private final MigrationSource source;
    private final List<Endpoint> endpoints = new ArrayList<>();
    private int current;
    private Optional<String> token = Optional.empty();

    /** The header of the latest range; null until the source has answered. */
    private @Nullable ResponseHeader latest;

    SourceClient(MigrationSource source) {
        if (source.password().isPresent() && source.user().isEmpty()) {
            throw new IllegalArgumentException("--from-password-file needs --from-user");
        }
        this.source = source;
        Map<HostPort, ChannelCredentials> members = new LinkedHashMap<>();
        for (String url : source.address().split(",", -1)) {
            members.put(address(url.strip()), credentials(url.strip()));
        }
        members.forEach((address, credentials) -> endpoints.add(new Endpoint(
                address,
                Grpc.newChannelBuilderForAddress(address.host(), address.port(), credentials)
                        .maxInboundMessageSize(REPLY_BYTES_MAX)
                        .build())));
    }

    private static HostPort address(String url) {
        String address = url.replaceFirst("^https?://", "").replaceFirst("/$", "");
        Optional<String> problem = HostPort.problem(address);
        if (problem.isPresent()) {
            throw new IllegalArgumentException("--from: " + problem.get());
        }
        return HostPort.parse(address);
    }

    private ChannelCredentials credentials(String url) {
        if (source.tls().isEmpty()) {
            return url.startsWith("https://") ? TlsChannelCredentials.create() : InsecureChannelCredentials.create();
        }
        if (url.startsWith("http://")) {
            throw new IllegalArgumentException("--from " + url + " contradicts the options for TLS: write https://");
        }
        KvTls files = source.tls().get();
        TlsChannelCredentials.Builder tls = TlsChannelCredentials.newBuilder().trustManager(files.trustManagers());
        return (files.certificate().isPresent() ? tls.keyManager(files.keyManagers()) : tls).build();
    }

    RangeResponse range(RangeRequest request) throws InterruptedException {
        RangeResponse response = call("KV/Range", request, RangeResponse.getDefaultInstance(), RangeResponse.class);
        requireSameCluster(response.getHeader());
        if (latest != null && response.getHeader().getRevision() < latest.getRevision()) {
            throw replaced("its revision has gone back");
        }
        latest = response.getHeader();
        return response;
    }

    private void requireSameCluster(ResponseHeader header) {
        if (latest != null && header.getClusterId() != latest.getClusterId()) {
            throw replaced("it belongs to another cluster than the earlier replies");
        }
    }

    SourceException replaced(String sign) {
        return new SourceException(
                endpoints.get(current).address().toString(),
                Status.ABORTED.withDescription("the source was replaced or restored during the copy: " + sign));
    }

    List<Long> leases() throws InterruptedException {
        return call(
                        "Lease/LeaseLeases",
                        LeaseLeasesRequest.getDefaultInstance(),
                        LeaseLeasesResponse.getDefaultInstance(),
                        LeaseLeasesResponse.class)
                .getLeasesList()
                .stream()
                .map(LeaseStatus::getID)
                .toList();
    }

    /** Requests the remaining TTLs of these leases concurrently. */
    List<LeaseTimeToLiveResponse> timesToLive(List<Long> leases) throws InterruptedException {
        List<LeaseTimeToLiveResponse> replies = callAll(
                "Lease/LeaseTimeToLive",
                leases.stream()
                        .map(id -> LeaseTimeToLiveRequest.newBuilder().setID(id).build())
                        .toList(),
                LeaseTimeToLiveResponse.getDefaultInstance(),
                LeaseTimeToLiveResponse.class);
        replies.forEach(reply -> requireSameCluster(reply.getHeader()));
        return replies;
    }

    <A extends Message> A call(String name, Message request, A reply, Class<A> type) throws InterruptedException {
        return callAll(name, List.of(request), reply, type).get(0);
    }

    private <A extends Message> List<A> callAll(String name, List<? extends Message> requests, A reply, Class<A> type)
            throws InterruptedException {
        long began = System.nanoTime();
        for (int attempt = 1; ; attempt++) {
            try {
                authenticate();
                return send(name, requests, reply).stream().map(type::cast).toList();
            } catch (SourceException e) {
                boolean mayRetry = e.isUnanswered() || (e.code() == Status.Code.UNAUTHENTICATED && token.isPresent());
                // A source that has answered before gets the time to restart, or to elect a leader.
                boolean isPatient = latest != null
                        && System.nanoTime() - began < source.timeout().toNanos();
                if (!mayRetry || (attempt >= ATTEMPTS_EACH * endpoints.size() && !isPatient)) {
                    throw e;
                }
                token = Optional.empty();
                current = (current + 1) % endpoints.size();
                endpoints.get(current).channel().resetConnectBackoff();
                Thread.sleep(RETRIES.delayMillis(attempt));
            }
        }
    }

    private void authenticate() throws InterruptedException {
        if (source.user().isPresent() && token.isEmpty()) {
            AuthenticateRequest request = AuthenticateRequest.newBuilder()
                    .setName(source.user().get())
                    .setPassword(source.password().orElse(""))
                    .build();
            Message reply = send("Auth/Authenticate", List.of(request), AuthenticateResponse.getDefaultInstance())
                    .get(0);
            token = Optional.of(((AuthenticateResponse) reply).getToken());
        }
    }

    private List<Message> send(String name, List<? extends Message> requests, Message reply)
            throws InterruptedException {
        Endpoint endpoint = endpoints.get(current);
        Metadata headers = new Metadata();
        headers.put(HAS_LEADER, "true");
        token.ifPresent(text -> headers.put(TOKEN, text));
        Channel channel =
                ClientInterceptors.intercept(endpoint.channel(), MetadataUtils.newAttachHeadersInterceptor(headers));
        CallOptions options =
                CallOptions.DEFAULT.withDeadlineAfter(source.timeout().toNanos(), TimeUnit.NANOSECONDS);
        List<Future<Message>> calls = new ArrayList<>();
        for (Message request : requests) {
            MethodDescriptor<Message, Message> method =
                    EtcdMethod.describe(name, request.getDefaultInstanceForType(), reply);
            calls.add(ClientCalls.futureUnaryCall(channel.newCall(method, options), request));
        }
        List<Message> replies = new ArrayList<>();
        try {
            for (Future<Message> call : calls) {
                replies.add(call.get());
            }
        } catch (ExecutionException e) {
            throw new SourceException(endpoint.address().toString(), Status.fromThrowable(e));
        }
        return replies;
    }

    @Override
    public void close() {
        endpoints.forEach(endpoint -> endpoint.channel().shutdownNow());
    }
}
