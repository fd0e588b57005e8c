package io.quorate.cli;

import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.GetRequest;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/**
 * A process that makes a call or two and ends, as most commands do: its start is most of it. A
 * second thread does what is slow only the first time, in the order in which the command needs it.
 * Nothing depends on that thread.
 */
final class BriefProcess implements Runnable {

    /** Set by the script for such commands. */
    private static final String BRIEF = "quorate.brief";

    /** Has each annotation that commands have. */
    @Command
    private static final class Annotated {
        @Option(names = "")
        @Spec
        @Mixin
        @ParentCommand
        @Parameters
        boolean unused;
    }

    private final boolean parses;

    private BriefProcess(boolean parses) {
        this.parses = parses;
    }

    static boolean isWanted() {
        return Boolean.getBoolean(BRIEF);
    }

    /** Starts the second thread; {@code parses} tells whether the command needs picocli. */
    static void begin(boolean parses) {
        System.setProperty("java.util.logging.manager", "io.quorate.cli.NoLogs");
        // No lambda: the first one is slow, too.
        Thread ahead = new Thread(new BriefProcess(parses), "start");
        ahead.setDaemon(true);
        ahead.start();
    }

    @Override
    public void run() {
        if (parses) {
            prepareAnnotations();
        }
        prepareMessages();
        prepareConnection();
    }

    /** Java generates a class for each kind of annotation, and no archive keeps these. */
    private static void prepareAnnotations() {
        Objects.requireNonNull(Annotated.class.getAnnotations());
        for (Field field : Annotated.class.getDeclaredFields()) {
            Objects.requireNonNull(field.getAnnotations());
        }
    }

    /** The first use of a call loads the classes of all messages. */
    private static void prepareMessages() {
        Objects.requireNonNull(KvMethod.GET);
        Objects.requireNonNull(
                GetRequest.newBuilder().setColumnFamily("any").build().toByteArray());
    }

    private static void prepareConnection() {
        Executors.newSingleThreadScheduledExecutor().shutdown();
        new CompletableFuture<InetAddress>().complete(InetAddress.getLoopbackAddress());
        try (Socket unconnected = new Socket()) {
            unconnected.setTcpNoDelay(true);
        } catch (IOException e) {
            // The command meets it, too, and reports it.
        }
    }
}
