package io.quorate.kv.resp.command;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.quorate.kv.protocol.KvCaller;

/** Finds who is at the other end of a connection. */
public final class Callers {

    private static final AttributeKey<KvCaller> RELAYED = AttributeKey.valueOf(Callers.class, "relayed");

    private Callers() {}

    /** The caller, without a token. The TLS handshake must be complete. */
    public static KvCaller of(Channel channel) {
        if (channel.hasAttr(RELAYED)) {
            return channel.attr(RELAYED).get();
        }
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return KvCaller.ofPeer(
                channel.remoteAddress(), tls == null ? null : tls.engine().getSession());
    }

    /** Sets the caller of a connection that another node relays. */
    public static void setRelayed(Channel channel, KvCaller caller) {
        channel.attr(RELAYED).set(caller);
    }
}
