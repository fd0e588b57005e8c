package io.quorate.kv.resp.command;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvRole;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.v1.ErrorDetail;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates and authorizes one client. A granted role is cached only for the requests that
 * arrived together, so revoking a token also affects open connections.
 */
final class Identity {

    private static final Logger LOG = LoggerFactory.getLogger(Identity.class);

    private final KvNode node;
    private final Channel channel;
    private Optional<KvToken> token = Optional.empty();
    private @Nullable KvCaller caller;
    private @Nullable KvRole granted;

    Identity(KvNode node, Channel channel) {
        this.node = node;
        this.channel = channel;
    }

    void recheck() {
        granted = null;
    }

    boolean isKnown() {
        return refusal(KvRole.READ, "reading").isEmpty();
    }

    boolean has(KvRole role) {
        return refusal(role, "this command").isEmpty();
    }

    void require(KvRole role, String command) {
        Optional<KvFailure> refusal = refusal(role, command);
        if (refusal.isPresent()) {
            ErrorDetail why = refusal.get().detail();
            throw new RespError(
                    why.getCode().equals(KvErrorCode.UNAUTHENTICATED)
                            ? "NOAUTH Authentication required."
                            : "NOPERM " + why.getMessage());
        }
    }

    private Optional<KvFailure> refusal(KvRole role, String command) {
        if (granted != null && granted.includes(role)) {
            return Optional.empty();
        }
        if (caller == null) {
            caller = callerWith(token);
        }
        Optional<KvFailure> refusal = node.refusal(caller, role, command);
        if (refusal.isEmpty()) {
            granted = role;
        }
        return refusal;
    }

    /**
     * Switches to a token if the node accepts it. Otherwise it throws, and keeps the current
     * identity.
     */
    void authenticate(String secret) {
        Optional<KvToken> shown = Optional.of(KvToken.shown(secret));
        Optional<KvFailure> refusal = node.refusal(callerWith(shown), KvRole.READ, "auth");
        if (refusal.isPresent()) {
            LOG.warn(
                    "refused AUTH from {}: {}",
                    channel.remoteAddress(),
                    refusal.get().getMessage());
            throw new RespError(
                    "WRONGPASS invalid username-password pair: " + refusal.get().getMessage());
        }
        use(shown);
    }

    boolean nodeHasUsers() {
        KvCaller nobody = new KvCaller(Optional.empty(), Optional.empty(), Optional.empty(), false);
        return node.refusal(nobody, KvRole.READ, "auth").isPresent();
    }

    void use(Optional<KvToken> newToken) {
        token = newToken;
        caller = null;
        granted = null;
    }

    /**
     * The caller on this connection, with the given token. Call it only after a request has
     * arrived, when the TLS handshake is known to be complete.
     */
    private KvCaller callerWith(Optional<KvToken> shown) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return KvCaller.ofPeer(
                        channel.remoteAddress(), tls == null ? null : tls.engine().getSession())
                .withToken(shown);
    }
}
