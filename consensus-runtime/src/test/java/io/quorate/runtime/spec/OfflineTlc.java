package io.quorate.runtime.spec;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.rmi.server.RMISocketFactory;
import java.util.concurrent.Semaphore;

/**
 * The main class of a process that runs TLC without sockets. TLC's set of states is a remote
 * object, so it would listen on all interfaces even for a local run.
 */
final class OfflineTlc extends RMISocketFactory {

    private OfflineTlc() {}

    public static void main(String[] arguments) throws Exception {
        RMISocketFactory.setSocketFactory(new OfflineTlc());
        Class.forName("tlc2.TLC")
                .getMethod("main", String[].class)
                .invoke(null, (Object) arguments);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        throw new IOException("TLC must not connect to " + host + ":" + port);
    }

    @Override
    public ServerSocket createServerSocket(int port) throws IOException {
        return new ServerSocket() {
            @Override
            public int getLocalPort() {
                return 1;
            }

            @Override
            public Socket accept() {
                new Semaphore(0).acquireUninterruptibly();
                throw new AssertionError("nobody connects");
            }
        };
    }
}
