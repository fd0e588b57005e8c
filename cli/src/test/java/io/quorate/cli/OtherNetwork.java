package io.quorate.cli;

import com.google.protobuf.Message;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import java.util.concurrent.CompletableFuture;

/** The usual protocol over a network of a test's own: see {@link #use}. */
public final class OtherNetwork implements KvProtocol {

    /** The name for {@code --protocol}. */
    public static final String NAME = "other";

    private static volatile Calls calls = KvConnection::call;

    /** What becomes of calls. */
    public interface Calls {
        <Q extends Message, A extends Message> CompletableFuture<A> call(
                KvConnection node, KvMethod<Q, A> method, Q request, long timeoutNanos);
    }

    private final KvProtocol whole = KvProtocol.all().named(KvProtocol.DEFAULT);

    /** Made by its name. */
    public OtherNetwork() {}

    /** Sends the calls of {@code --protocol other} this way. */
    public static void use(Calls network) {
        calls = network;
        System.setProperty("quorate.protocol." + NAME, OtherNetwork.class.getName());
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String description() {
        return "a network of tests";
    }

    @Override
    public int defaultPort() {
        return whole.defaultPort();
    }

    @Override
    public KvFrontEnd serve(FrontEndContext context) {
        return whole.serve(context);
    }

    @Override
    public KvConnection connect(String endpoint, KvSecurity security) {
        return new Node(whole.connect(endpoint, security));
    }

    private record Node(KvConnection whole) implements KvConnection {

        @Override
        public <Q extends Message, A extends Message> CompletableFuture<A> call(
                KvMethod<Q, A> method, Q request, long timeoutNanos) {
            return calls.call(whole, method, request, timeoutNanos);
        }

        @Override
        public <Q extends Message, A extends Message> KvStream open(
                KvMethod<Q, A> method, Q request, int replies, KvSink<A> sink) {
            return whole.open(method, request, replies, sink);
        }

        @Override
        public void reconnect() {
            whole.reconnect();
        }

        @Override
        public void close() {
            whole.close();
        }

        @Override
        public void awaitEnd() throws InterruptedException {
            whole.awaitEnd();
        }
    }
}
