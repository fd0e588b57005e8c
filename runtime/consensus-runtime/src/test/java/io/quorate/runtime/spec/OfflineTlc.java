package io.quorate.runtime.spec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.server.RMISocketFactory;
import java.util.concurrent.Semaphore;
import tlc2.TLC;
import tlc2.TLCGlobals;
import util.SimpleFilenameToStream;
import util.ToolIO;
import util.UniqueString;

/**
 * The main class of a process that runs TLC without sockets. TLC's set of states is a remote object, so it would listen
 * on all interfaces even for a local run.
 *
 * <p>Each line of input is the path of a module, with its {@code .cfg} file beside it. The answer is a line with TLC's
 * error code.
 */
final class OfflineTlc extends RMISocketFactory {

    /** The file beside the module that gets what TLC prints. */
    static final String OUTPUT = "output";

    private OfflineTlc() {}

    public static void main(String[] arguments) throws IOException {
        RMISocketFactory.setSocketFactory(new OfflineTlc());
        PrintStream answers = System.out;
        System.setOut(System.err);
        try (BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
            for (String module = input.readLine(); module != null; module = input.readLine()) {
                answers.println(check(Path.of(module)));
            }
        } catch (IOException | RuntimeException | Error e) {
            e.printStackTrace();
            System.exit(1);
        }
        // TLC leaves threads behind.
        System.exit(0);
    }

    private static int check(Path module) throws IOException {
        forgetLastModel();
        try (PrintStream output = new PrintStream(Files.newOutputStream(module.resolveSibling(OUTPUT)), true, UTF_8)) {
            ToolIO.out = output;
            ToolIO.err = output;
            TLC tlc = new TLC();
            String states = module.resolveSibling("states").toString();
            // Every model ends where its bounds are used up, which is no deadlock.
            String[] options = {"-workers", "1", "-deadlock", "-difftrace", "-metadir", states, module.toString()};
            if (!tlc.handleParameters(options)) {
                return -1;
            }
            tlc.setResolver(new SimpleFilenameToStream(module.getParent().toString()));
            return tlc.process();
        }
    }

    /** TLC keeps the slot of each variable and definition in a static table of names. */
    private static void forgetLastModel() {
        UniqueString.internTbl.toMap().values().forEach(name -> name.setLoc(-1));
        UniqueString.setVariableCount(0);
        TLCGlobals.mainChecker = null;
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
