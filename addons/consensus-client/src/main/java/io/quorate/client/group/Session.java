package io.quorate.client.group;

import com.google.protobuf.ByteString;
import io.quorate.api.ConsensusException;
import io.quorate.calls.SequenceNumbers;
import io.quorate.group.v1.AcknowledgeRequest;
import io.quorate.group.v1.SubmitReply;
import io.quorate.group.v1.SubmitRequest;
import io.quorate.support.observe.TraceHeaders;
import java.util.ArrayDeque;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * A session that the group has opened, with its unfinished commands.
 *
 * <p>Invariant: a number is acknowledged only once it and all lower ones will not be sent again.
 */
final class Session {

    /** How far the protocol lets a number be above the acknowledged ones. */
    static final int WINDOW_SIZE = 1_024;

    /** The size of the unfinished commands, from which further ones wait. */
    private static final long BYTES_MAX = 4 << 20;

    /** A guess, since the reply does not tell the size. */
    private static final int LOST_RESULT_BYTES = 4 << 20;

    private final String id;
    private final SubmitRequest.Builder request;
    private String cluster = "";

    /** The trace that {@link #request} has. */
    private TraceHeaders trace = TraceHeaders.NONE;

    private final SequenceNumbers numbers = new SequenceNumbers(WINDOW_SIZE);

    /** In the order of their numbers. The first is unfinished. */
    private final ArrayDeque<Command> commands = new ArrayDeque<>();

    private long bytes;

    /** The size of the results that have arrived since the last {@link #takeAcknowledgement}. */
    private long keptBytes;

    private long sentAcknowledged;

    Session(OptionalInt group, String id) {
        this.id = id;
        this.request = SubmitRequest.newBuilder()
                .setSessionBytes(ByteString.copyFromUtf8(id))
                .setOrdered(true);
        group.ifPresent(request::setGroup);
    }

    String id() {
        return id;
    }

    boolean hasRoom() {
        return bytes < BYTES_MAX && numbers.hasRoom();
    }

    /** Gives a command its number, if there is {@linkplain #hasRoom room}. */
    void add(Command command) {
        command.sequence = numbers.take();
        commands.add(command);
        bytes += command.bytes.size();
    }

    /** Names a cluster in all further requests. The builder keeps it encoded, so that no request encodes it again. */
    void nameCluster(String name) {
        if (!name.equals(cluster)) {
            cluster = name;
            request.setClusterBytes(ByteString.copyFromUtf8(name));
        }
    }

    SubmitRequest requestOf(Command command) {
        TraceHeaders headers = command.traceHeaders();
        if (!headers.equals(trace)) {
            trace = headers;
            request.setTraceparent(ByteString.copyFromUtf8(headers.traceparent()))
                    .setTracestate(ByteString.copyFromUtf8(headers.tracestate()))
                    .setBaggage(ByteString.copyFromUtf8(headers.baggage()));
        }
        return request.setCommand(command.bytes)
                .setKey(command.key)
                .setSequence(command.sequence)
                .setAcknowledged(numbers.acknowledged())
                .build();
    }

    /**
     * Whether the group may keep more than this of results that it could forget. Commands acknowledge them too, but
     * those may wait in a queue, or be refused.
     */
    boolean keepsMoreThan(long resultBytes) {
        return keptBytes > resultBytes && numbers.acknowledged() > sentAcknowledged;
    }

    AcknowledgeRequest takeAcknowledgement() {
        keptBytes = 0;
        sentAcknowledged = numbers.acknowledged();
        AcknowledgeRequest.Builder acknowledgement =
                AcknowledgeRequest.newBuilder().setSession(id).setAcknowledged(numbers.acknowledged());
        if (request.hasGroup()) {
            acknowledgement.setGroup(request.getGroup());
        }
        return acknowledgement.build();
    }

    /** The oldest unfinished command; null if there is none. */
    @Nullable
    Command first() {
        return commands.peek();
    }

    List<Command> unfinished() {
        return commands.stream().filter(command -> !command.isFinished()).toList();
    }

    /** What the group keeps of a reply. It keeps a result that was too large for the port too. */
    static int keptBytesOf(SubmitReply reply) {
        return reply.getResult().hasLost()
                ? LOST_RESULT_BYTES
                : reply.getResult().getSerializedSize();
    }

    void succeed(Command command, SubmitReply reply) {
        keptBytes += keptBytesOf(reply);
        command.succeed(reply);
        remove(command);
    }

    void fail(Command command, ConsensusException failure) {
        command.fail(failure);
        remove(command);
    }

    private void remove(Command command) {
        numbers.end(command.sequence);
        while (!commands.isEmpty() && commands.getFirst().isFinished()) {
            bytes -= commands.removeFirst().bytes.size();
        }
    }
}
