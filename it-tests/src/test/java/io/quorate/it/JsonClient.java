package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorate.api.HostPort;
import io.quorate.kv.protocol.KvTls;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One HTTP/1.1 connection to the JSON gateway. Its TLS has no ALPN. */
final class JsonClient implements AutoCloseable {

    /** A response's status and body. */
    record Answer(int status, String body) {
        JsonObject json() {
            return JsonParser.parseString(body).getAsJsonObject();
        }
    }

    private final Socket socket;
    private final BufferedReader in;

    JsonClient(String address, Optional<KvTls> tls) throws IOException {
        HostPort at = HostPort.parse(address);
        socket = tls.isPresent()
                ? tls.get().sslContext().getSocketFactory().createSocket(at.host(), at.port())
                : new Socket(at.host(), at.port());
        socket.setSoTimeout(60_000);
        in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
    }

    /** Sends a request whose JSON has single quotes. */
    JsonClient send(String methodAndPath, String json, String... headers) throws IOException {
        String head = Stream.of(headers).map(header -> header + "\r\n").collect(Collectors.joining());
        write(methodAndPath
                + " HTTP/1.1\r\nHost: test\r\n"
                + head
                + "Content-Length: "
                + json.length()
                + "\r\n\r\n"
                + json.replace('\'', '"'));
        return this;
    }

    void write(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    Answer post(String path, String json, String... headers) throws IOException {
        return send("POST " + path, json, headers).answer();
    }

    /** The next response; of a stream, its first chunk. */
    Answer answer() throws IOException {
        int status = Integer.parseInt(in.readLine().split(" ", 3)[1]);
        int length = -1;
        for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
            if (line.startsWith("content-length: ")) {
                length = Integer.parseInt(line.split(" ", 2)[1]);
            }
        }
        return new Answer(status, length < 0 ? chunk() : read(length));
    }

    /** The next chunk of a stream; empty at its end. */
    String chunk() throws IOException {
        String chunk = read(Integer.parseInt(in.readLine(), 16));
        in.readLine();
        return chunk;
    }

    private String read(int length) throws IOException {
        char[] text = new char[length];
        for (int done = 0; done < length; ) {
            int count = in.read(text, done, length - done);
            assertThat(count).as("bytes before the end of the connection").isPositive();
            done += count;
        }
        return new String(text);
    }

    boolean isClosedByNode() throws IOException {
        return in.read() < 0;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
