package io.quorate.server.route;

import com.google.protobuf.ByteString;
import io.quorate.admin.wire.CertificateOwner;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvToken;
import io.quorate.server.tunnel.v1.Caller;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.security.auth.x500.X500Principal;

/** The form in which a relayed client is described to the node that serves it. */
final class CallerCodec {
    private CallerCodec() {}

    static Caller encode(KvCaller caller) {
        Caller.Builder encoded =
                Caller.newBuilder().setForwarded(caller.forwarded()).setCluster(caller.cluster());
        caller.address().ifPresent(address -> encoded.setAddress(ByteString.copyFrom(address.getAddress())));
        caller.certificate()
                .ifPresent(names -> encoded.setSubject(
                                ByteString.copyFrom(names.subject().getEncoded()))
                        .addAllUris(names.uris()));
        caller.token().map(KvToken::secret).ifPresent(encoded::setToken);
        caller.patience().map(TimeUnit.NANOSECONDS::convert).ifPresent(encoded::setPatienceNanos);
        caller.history().ifPresent(encoded::setHistory);
        caller.namespace().ifPresent(encoded::setNamespace);
        return encoded.build();
    }

    /** @throws IllegalArgumentException if the address or the subject is malformed */
    static KvCaller decode(Caller caller) {
        return new KvCaller(
                when(caller.hasAddress(), caller.getAddress()).map(CallerCodec::address),
                when(caller.hasSubject(), caller.getSubject())
                        .map(subject ->
                                new CertificateOwner(new X500Principal(subject.toByteArray()), caller.getUrisList())),
                when(caller.hasToken(), caller.getToken()).map(KvToken::shown),
                caller.getForwarded(),
                when(caller.hasPatienceNanos(), caller.getPatienceNanos()).map(Duration::ofNanos),
                when(caller.hasHistory(), caller.getHistory()),
                when(caller.hasNamespace(), caller.getNamespace()),
                caller.getCluster());
    }

    private static <T> Optional<T> when(boolean isPresent, T value) {
        return isPresent ? Optional.of(value) : Optional.empty();
    }

    private static InetAddress address(ByteString bytes) {
        try {
            return InetAddress.getByAddress(bytes.toByteArray());
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
