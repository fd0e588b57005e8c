package io.quorate.kv.resp.migrate;

import io.quorate.api.HostPort;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** A connection to a Redis server, such as the one that is copied. Requests may be pipelined. */
public final class Source implements Closeable {

    private static final int BUFFER_BYTES = 64 << 10;

    /** The source has answered an essential request with an error. */
    static final class Refusal extends IOException {
        private static final long serialVersionUID = 1L;

        private final boolean isDenial;

        Refusal(String command, String error) {
            super("it answers " + command + " with \"" + error + "\"");
            this.isDenial = command.equals("AUTH") || error.startsWith("NOAUTH") || error.startsWith("NOPERM");
        }

        /** Whether the error is about authentication or permissions. */
        boolean isDenial() {
            return isDenial;
        }
    }

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;

    private Source(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES);
        this.out = new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES);
    }

    /** Connects without TLS and credentials. */
    public static Source open(HostPort server, Duration timeout) throws IOException {
        return open(new SourceAddress(server, Optional.empty(), List.of(), OptionalInt.empty(), timeout));
    }

    /** Connects, and authenticates. */
    static Source open(SourceAddress address) throws IOException {
        InetSocketAddress server =
                new InetSocketAddress(address.server().host(), address.server().port());
        if (server.isUnresolved()) {
            throw new UnknownHostException("the host is unknown");
        }
        int timeoutMillis = (int) Math.min(address.timeout().toMillis(), Integer.MAX_VALUE);
        Socket socket = new Socket();
        try {
            socket.connect(server, timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            socket.setTcpNoDelay(true);
            Source source = new Source(
                    address.tls().isEmpty()
                            ? socket
                            : secured(socket, address.server(), address.tls().get()));
            if (!address.credentials().isEmpty()) {
                source.require("AUTH", address.credentials().toArray());
            }
            return source;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    private static Socket secured(Socket socket, HostPort server, KvTls tls) throws IOException {
        SSLSocket secured = (SSLSocket)
                tls.sslContext().getSocketFactory().createSocket(socket, server.host(), server.port(), true);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        return secured;
    }

    /** Queues a request, whose arguments are as for {@link Cluster#request}. */
    void send(String command, Object... arguments) throws IOException {
        Request request = Cluster.request(command, arguments);
        Reply encoded = new Reply(false).array(request.size());
        request.parts().forEach(encoded::bulk);
        encoded.bytes().writeTo(out);
    }

    /** Sends the queued requests, and reads the next reply. */
    public SourceReply read() throws IOException {
        out.flush();
        return SourceReply.read(in);
    }

    SourceReply call(String command, Object... arguments) throws IOException {
        send(command, arguments);
        return read();
    }

    /** Sends a request and returns its reply. Throws a {@link Refusal} if the reply is an error. */
    public SourceReply require(String command, Object... arguments) throws IOException {
        SourceReply reply = call(command, arguments);
        if (reply.isError()) {
            throw new Refusal(command, reply.text());
        }
        return reply;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
