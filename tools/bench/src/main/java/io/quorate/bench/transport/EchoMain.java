package io.quorate.bench.transport;

import com.google.common.io.Closer;
import io.quorate.api.Providers;
import io.quorate.bench.cluster.ChildJvm;
import java.io.IOException;

/** The main class of the child JVM that runs the echo end of each link. */
public final class EchoMain {

    private static final int ARGUMENTS_PER_TRANSPORT = 3;

    private EchoMain() {}

    /**
     * Echoes until the parent exits.
     *
     * @param args the ports of the byte echo and the frame echo; then, for each transport, its name, the address to
     *     listen at, and the parent's address
     */
    public static void main(String[] args) throws IOException {
        try (Closer closer = Closer.create()) {
            for (int i = NettyEcho.NAMES.size(); i < args.length; i += ARGUMENTS_PER_TRANSPORT) {
                TransportLink.startEcho(Providers.transports().named(args[i]), args[i + 1], args[i + 2], closer);
            }
            // Start these last: once the parent can connect to them, it assumes that all echoes
            // run.
            NettyEcho.start(Integer.parseInt(args[0]), false, closer);
            NettyEcho.start(Integer.parseInt(args[1]), true, closer);
            ChildJvm.awaitParentExit();
        }
    }
}
