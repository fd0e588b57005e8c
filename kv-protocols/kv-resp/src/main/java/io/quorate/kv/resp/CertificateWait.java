package io.quorate.kv.resp;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.quorate.kv.resp.program.data.Event;

/** Holds a new connection until TLS has shown its client's certificate, which may name its namespace. */
final class CertificateWait extends ClientHandler {

    private final Runnable onComplete;

    CertificateWait(Runnable onComplete) {
        this.onComplete = onComplete;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
            context.pipeline().remove(this);
            onComplete.run();
        } else if (event == Event.DRAIN) {
            context.channel().close();
        }
    }
}
