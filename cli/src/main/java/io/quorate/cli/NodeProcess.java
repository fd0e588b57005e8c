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
import java.util.concurrent.atomic.AtomicReference;

/**
 * Ties a node to the lifetime of this process. The node is closed before the process exits, and the process exits even
 * if closing hangs, as it can on a broken disk.
 */
final class NodeProcess {

    /** Enough time to transfer leadership and to close, unless a part of the node hangs. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(20);

    private final Node node;
    private final NodeId self;

    private final PrintWriter err;
    private final BoundedClose close;
    private final Thread hook;
    private final AtomicReference<Runnable> lastWords = new AtomicReference<>(() -> {});

    /** Installs a shutdown hook that closes the node. */
    NodeProcess(Node node, PrintWriter err) {
        this.node = node;
        this.self = node.config().self();

        this.err = err;
        this.close = new BoundedClose(node::close, CLOSE_TIMEOUT, this::onCloseFailure);
        this.hook = new Thread(close::await, "shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /**
     * Waits until the node has stopped. Closes the node if it should be restarted: to repair damaged files, to rejoin,
     * or to reopen its store after a full disk.
     *
     * @return whether to start the node again in this process
     */
    boolean closesForRestart(boolean mayRejoin) {
        ConsensusError error = awaitStop().error();
        if (error instanceof ConsensusError.DiskFull) {
            err.println("node " + self + " closes to reopen its store: " + error.message());
        } else if (hasFoundDamage() && NodeRepair.isOn(node.config())) {
            err.println("node " + self + " closes to repair its files: " + error.message());
        } else if (mayRejoin && error instanceof ConsensusError.Amnesia) {
            err.println("node " + self + " closes to ask whether it is being replaced");
        } else {
            return false;
        }
        close.await();
        try {
            return Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            return false;
        }
    }

    /** Waits until the node has stopped, and returns whether damage was the cause. */
    boolean hasFoundDamage() {
        return awaitStop().error() instanceof ConsensusError.Corrupt;
    }

    /** Waits until the node has stopped permanently. */
    NodeStop awaitStop() {
        return node.stopped().toCompletableFuture().join();
    }

    /**
     * Closes the node, and kills this process if that hangs.
     *
     * @param print prints the process's last line, after everything that closing the node logs
     */
    void closeAndThen(Runnable print) {
        lastWords.set(print);
        close.await();
        lastWords.getAndSet(() -> {}).run();
    }

    private void onCloseFailure(Throwable failure) {
        if (failure instanceof TimeoutException) {
            err.printf("node %s has not closed within %s s: its process is killed%n", self, CLOSE_TIMEOUT.toSeconds());
            lastWords.getAndSet(() -> {}).run();
            kill();
        } else {
            err.println("node " + self + " could not close: " + CommandRunner.message(failure));
        }
    }

    /** Sends SIGKILL to this process. Even {@link Runtime#halt} waits for RocksDB's threads, one of which may hang. */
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
