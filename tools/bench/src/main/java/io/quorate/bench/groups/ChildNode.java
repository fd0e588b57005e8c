package io.quorate.bench.groups;

import com.google.common.io.Closer;
import com.google.common.primitives.Ints;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.bench.cluster.ChildJvm;
import io.quorate.bench.frame.FrameClient;
import io.quorate.bench.load.Outcome;
import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** A node with all groups in a child JVM, which can be killed and started again. */
final class ChildNode {
    private final NodeId id;
    private final int port;
    private final ChildJvm jvm;
    private volatile FrameClient client;

    ChildNode(NodeId id, List<String> addresses, GroupsOptions options, Path folder, Closer closer) throws IOException {
        this.id = id;
        this.port = UnusedPorts.find(1).get(0);
        List<String> arguments = new ArrayList<>(List.of(
                id.toString(),
                Integer.toString(port),
                folder.resolve("node-" + id).toString(),
                Integer.toString(options.groups),
                String.join(",", options.engines),
                options.transport));
        arguments.addAll(addresses);
        this.jvm = new ChildJvm(
                "node " + id,
                ChildJvm.javaOfNodes(NodeMain.class, ChildJvm.SHARED_MEMORY),
                arguments,
                folder.resolve("node-" + id + ".log"),
                closer);
        this.client = new FrameClient("node " + id, port);
    }

    ChildJvm jvm() {
        return jvm;
    }

    void start() throws IOException {
        client = new FrameClient("node " + id, port);
        jvm.start();
    }

    /**
     * The node's status; empty while the node does not answer. The first successful call after a start opens the
     * connection.
     */
    Optional<NodeMain.Status> status() {
        return client.ask(NodeMain.STATUS, Bytes.EMPTY, NodeMain.Status.class)
                .handle((status, failure) -> Optional.ofNullable(status))
                .join();
    }

    IntStream ledGroups() {
        return IntStream.of(client.ask(NodeMain.LED, Bytes.EMPTY, int[].class).join());
    }

    long liveHeapBytes() {
        return client.ask(NodeMain.HEAP, Bytes.EMPTY, Long.class).join();
    }

    CompletableFuture<NumberSet.Contents> contents(int group) {
        return client.ask(NodeMain.CONTENTS, Bytes.wrap(Ints.toByteArray(group)), NumberSet.Contents.class);
    }

    /** Buffers a write of {@code bytes} bytes until the next {@link #flush}. */
    CompletableFuture<Outcome> write(int group, int number, int bytes) {
        return client.send(
                NodeMain.WRITE,
                Bytes.wrap(ByteBuffer.allocate(Integer.BYTES + bytes)
                        .putInt(group)
                        .putInt(number)
                        .array()));
    }

    /** Buffers a read until the next {@link #flush}. */
    CompletableFuture<Outcome> read(int group) {
        return client.send(NodeMain.READ, Bytes.wrap(Ints.toByteArray(group)));
    }

    void flush() {
        client.flush();
    }
}
