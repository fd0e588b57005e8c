package io.quorate.support.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The attempts of an {@link AddressRace} for plain sockets. Internal.
 *
 * @hidden
 */
public final class BlockingSockets {

    private BlockingSockets() {}

    /**
     * Connects a socket. Cancelling the future closes it, which frees the thread.
     *
     * @param threads runs each task at once, on a thread that may block
     */
    public static CompletableFuture<Socket> connect(InetSocketAddress address, Executor threads) {
        Socket socket = new Socket();
        CompletableFuture<Socket> connected = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                // A node that starts on this machine may need the connection's local port.
                socket.setReuseAddress(true);
                socket.setTcpNoDelay(true);
                socket.connect(address);
                connected.complete(socket);
            } catch (IOException | RuntimeException e) {
                connected.completeExceptionally(e);
            }
        });
        connected.exceptionally(failure -> {
            close(socket);
            return socket;
        });
        return connected;
    }

    /** Closes a socket, and ignores any error. */
    public static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // The descriptor is released all the same.
        }
    }
}
