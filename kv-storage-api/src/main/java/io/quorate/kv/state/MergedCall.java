package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOperationCodec;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.ProgramId;
import io.quorate.kv.SessionCall;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.Programs;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The command that runs a {@link BatchProgram} once for the calls of several sessions. Internal.
 *
 * <p>It is a run of the pseudo-program {@link #ID}, at which older releases stop. Its first argument has, for each
 * part, the session and the sequence number (8 bytes each), and the number and size of its requests (4 bytes each). The
 * arguments of a {@link LimitedCall} follow, and the last of them has the requests of all parts.
 *
 * @param call the limited call
 * @hidden
 */
public record MergedCall(KvCommand.Run call, List<Part> parts) {
    /** All members must support it before such a command is proposed. */
    public static final ProgramId ID = new ProgramId(Programs.MERGED_CALL, 1);

    private static final int PART_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;

    /** In a result, stands for the size of the outcome of a part that has not run. */
    private static final int NOT_RUN = -1;

    /**
     * The call of one session, which acknowledges all earlier calls of that session. Internal.
     *
     * @param count the number of its requests; not needed if it is the only part
     * @hidden
     */
    public record Part(long session, long sequence, int count, Bytes requests) {
        public SessionCall call() {
            return new SessionCall(session, sequence, sequence - 1);
        }
    }

    /** The requests of these parts, as one argument. */
    public static Bytes requestsOf(List<Part> parts) {
        if (parts.size() == 1) {
            return parts.get(0).requests();
        }
        int size = 0;
        for (Part part : parts) {
            size += part.requests().size();
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        parts.forEach(part -> part.requests().copyTo(out));
        return Bytes.wrap(out.array());
    }

    /** The command; the last argument of {@link #call} must be {@link #requestsOf} the parts. */
    public KvCommand.Run encode() {
        ByteBuffer header = ByteBuffer.allocate(parts.size() * PART_BYTES);
        for (Part part : parts) {
            header.putLong(part.session()).putLong(part.sequence());
            header.putInt(part.count()).putInt(part.requests().size());
        }
        List<Bytes> arguments = new ArrayList<>(1 + call.arguments().size());
        arguments.add(Bytes.wrap(header.array()));
        arguments.addAll(call.arguments());
        return new KvCommand.Run(ID, arguments, call.limits(), call.members());
    }

    /** Reads a run of {@link #ID}; empty if it is malformed. */
    public static Optional<MergedCall> decode(KvCommand.Run run) {
        List<Bytes> arguments = run.arguments();
        if (arguments.size() < 3 || arguments.get(0).size() % PART_BYTES != 0) {
            return Optional.empty();
        }
        Bytes rest = arguments.get(arguments.size() - 1);
        List<Part> parts = new ArrayList<>();
        for (ByteBuffer in = arguments.get(0).asByteBuffer(); in.hasRemaining(); ) {
            long session = in.getLong();
            long sequence = in.getLong();
            int count = in.getInt();
            int size = in.getInt();
            if (sequence < 1 || count < 0 || size < 0 || size > rest.size()) {
                return Optional.empty();
            }
            parts.add(new Part(session, sequence, count, rest.slice(0, size)));
            rest = rest.slice(size, rest.size());
        }
        return rest.isEmpty() ? Optional.of(new MergedCall(limitedCallIn(run), parts)) : Optional.empty();
    }

    static KvCommand.Run limitedCallIn(KvCommand.Run run) {
        List<Bytes> arguments = run.arguments();
        return new KvCommand.Run(
                LimitedCall.ID,
                arguments.subList(Math.min(1, arguments.size()), arguments.size()),
                run.limits(),
                run.members());
    }

    /** The limited call with the requests of these parts alone. */
    KvCommand.Run callOf(List<Part> chosen) {
        if (chosen.size() == parts.size()) {
            return call;
        }
        List<Bytes> arguments = new ArrayList<>(call.arguments());
        arguments.set(arguments.size() - 1, requestsOf(chosen));
        return new KvCommand.Run(call.program(), arguments, call.limits(), call.members());
    }

    static Bytes encodeOutcomes(List<Optional<KvOutcome>> outcomes) {
        List<Bytes> encoded = new ArrayList<>(outcomes.size());
        int size = 0;
        for (Optional<KvOutcome> outcome : outcomes) {
            Bytes bytes = outcome.isPresent() ? KvOperationCodec.encode(outcome.get()) : Bytes.EMPTY;
            encoded.add(bytes);
            size += Integer.BYTES + bytes.size();
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        encoded.forEach(bytes -> bytes.copyTo(out.putInt(bytes.isEmpty() ? NOT_RUN : bytes.size())));
        return Bytes.wrap(out.array());
    }

    /**
     * Reads the reply to such a command: the outcome of each part. A part without one has changed nothing because of
     * the other parts, and must be proposed again alone.
     */
    public static List<Optional<KvOutcome>> decodeOutcomes(Bytes reply) {
        List<Optional<KvOutcome>> outcomes = new ArrayList<>();
        for (ByteBuffer in = reply.asByteBuffer(); in.hasRemaining(); ) {
            int size = in.remaining() < Integer.BYTES ? Integer.MAX_VALUE : in.getInt();
            if (size < NOT_RUN || size > in.remaining()) {
                throw new IllegalArgumentException("the outcomes of a merged call are cut short");
            }
            if (size == NOT_RUN) {
                outcomes.add(Optional.empty());
            } else {
                int begin = in.position();
                outcomes.add(Optional.of(KvOperationCodec.decodeOutcome(reply.slice(begin, begin + size))));
                in.position(begin + size);
            }
        }
        return outcomes;
    }
}
