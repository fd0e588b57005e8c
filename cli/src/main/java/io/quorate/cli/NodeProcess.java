package io.quorate.cli;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.cli.command.CommandRunner;
import io.quorate.server.node.Node;
import io.quorate.server.node.NodeStop;
import io.quorate.server.repair.NodeRepair;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/**
 * The process of a node. It ends on request, and when the node has stopped for good. It ends even
 * if a part of the node hangs, as on a broken disk.
 */
final class NodeProcess {

    /** A node of which no part hangs takes less to hand over and to close. */
    private static final Duration CLOSE_MAX = Duration.ofSeconds(20);

    private final Node node;
    private final NodeId self;

    private final PrintWriter err;
    private final BoundedClose close;
    private final Thread hook;

    /** From now on, a request to end the process closes the node first. */
    NodeProcess(Node node, PrintWriter err) {
        this.node = node;
        this.self = node.config().self();

        this.err = err;
        this.close = new BoundedClose(node::close, CLOSE_MAX, this::notClosed);
        this.hook = new Thread(close::await, "shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /**
     * Waits until the node has stopped. If its next start may repair the cause, closes it.
     *
     * @return whether to start it again in this process
     */
    boolean closesForRepair() {
        ConsensusError error = awaitStop().error();
        if (!(error instanceof ConsensusError.Corrupt) || !NodeRepair.isOn(node.config())) {
            return false;
        }
        err.println("node " + self + " closes to repair its files: " + error.message());
        close.await();
        try {
            return Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException processEnds) {
            return false;
        }
    }

    /** Waits until the node has stopped permanently. */
    NodeStop awaitStop() {
        return node.stopped().toCompletableFuture().join();
    }

    /** Closes the node, and kills this process if that hangs. */
    void close() {
        close.await();
    }

    private void notClosed(Throwable failure) {
        if (failure instanceof TimeoutException) {
            err.printf(
                    "node %s has not closed within %s s: its process is killed%n",
                    self, CLOSE_MAX.toSeconds());
            kill();
        } else {
            err.println("node " + self + " could not close: " + CommandRunner.message(failure));
        }
    }

    /**
     * Even the halt of a JVM waits for the threads of RocksDB, one of which may hang, and a JVM has
     * no means to kill itself.
     */
    private void kill() {
        String pid = Long.toString(ProcessHandle.current().pid());
        try {
            new ProcessBuilder("/bin/sh", "-c", "kill -9 " + pid).start().waitFor();
        } catch (IOException e) {
            err.println("it cannot be killed: " + CommandRunner.message(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
