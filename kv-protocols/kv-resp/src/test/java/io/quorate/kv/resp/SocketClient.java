package io.quorate.kv.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.api.HostPort;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** A client on a socket, for commands that are written as one line. */
final class SocketClient {

    final Socket socket;
    private final BufferedReader in;

    SocketClient(String address) throws IOException {
        HostPort at = HostPort.parse(address);
        this.socket = new Socket(at.host(), at.port());
        socket.setSoTimeout(60_000);
        this.in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
    }

    SocketClient send(String... lines) {
        try {
            socket.getOutputStream().write((String.join("\r\n", lines) + "\r\n").getBytes(ISO_8859_1));
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends requests at once, and returns their replies, with spaces for line ends. */
    String ask(String... lines) {
        send(lines);
        List<String> replies = new ArrayList<>();
        for (int i = 0; i < lines.length; i++) {
            replies.add(reply());
        }
        return String.join(" ", replies);
    }

    /** The next reply. Its strings have no headers. */
    String reply() {
        try {
            String line = in.readLine();
            if (line == null) {
                return "(closed)";
            }
            char kind = line.charAt(0);
            int count = "$=*>%".indexOf(kind) < 0 ? -1 : Integer.parseInt(line.substring(1));
            if (count >= 0 && (kind == '$' || kind == '=')) {
                char[] text = new char[count + 2];
                for (int at = 0; at < text.length; ) {
                    at += in.read(text, at, text.length - at);
                }
                return new String(text, 0, count);
            }
            StringBuilder text = new StringBuilder(line);
            for (int i = 0; i < (kind == '%' ? 2 * count : count); i++) {
                text.append(' ').append(reply());
            }
            return text.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
