package io.quorate.kv.resp.migrate;

import io.quorate.api.Bytes;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.migration.MigrationTarget;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

/**
 * Runs Redis commands in the target cluster of a migration, by calling the program that implements
 * them.
 */
final class Cluster {

    /** A call has failed for a reason that is unrelated to its commands, or was interrupted. */
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Failure(Throwable cause) {
            super(
                    cause instanceof InterruptedException ? "interrupted" : cause.getMessage(),
                    cause);
        }
    }

    /**
     * The replies to a {@link Unit} (a command or a transaction), each without its last line break.
     * A refused unit has a single error.
     */
    record Replies(List<String> lines) {

        static Replies of(UnitResult result) {
            return result.ran()
                    ? new Replies(
                            result.replies().stream()
                                    .map(
                                            reply ->
                                                    Text.of(
                                                            reply.slice(
                                                                    0,
                                                                    reply.size() - END.length())))
                                    .toList())
                    : refused(result.replies().get(0).toUtf8());
        }

        static Replies refused(String reason) {
            return new Replies(List.of("-" + reason));
        }

        Optional<String> error() {
            return lines.stream()
                    .filter(line -> line.startsWith("-"))
                    .findFirst()
                    .map(line -> line.substring(1));
        }

        boolean isZero(int index) {
            return index < lines.size() && lines.get(index).equals(":0");
        }
    }

    private static final String END = "\r\n";

    private final MigrationTarget target;

    Cluster(MigrationTarget target) {
        this.target = target;
    }

    /** Builds a request. An argument that is not {@link Bytes} is converted to its text. */
    static Request request(String command, Object... arguments) {
        List<Bytes> parts = new ArrayList<>(List.of(Bytes.utf8(command)));
        for (Object argument : arguments) {
            parts.add(argument instanceof Bytes bytes ? bytes : Bytes.utf8(argument.toString()));
        }
        return new Request(parts);
    }

    /** Runs a command that the cluster has no reason to refuse, and parses its reply. */
    SourceReply read(int database, Request request) {
        Replies replies = atomically(database, List.of(request));
        try {
            if (replies.error().isPresent()) {
                throw new IOException(replies.error().get());
            }
            byte[] encoded = Text.bytes(replies.lines().get(0) + END).toByteArray();
            return SourceReply.read(new ByteArrayInputStream(encoded));
        } catch (IOException e) {
            throw new Failure(e);
        }
    }

    /** Runs commands as one transaction. */
    Replies atomically(int database, List<Request> requests) {
        return run(List.of(unit(database, requests))).get(0);
    }

    /**
     * Runs commands in order, each as its own unit, so that the failure of one affects no other.
     */
    List<Replies> separately(int database, List<Request> requests) {
        return run(requests.stream().map(request -> unit(database, List.of(request))).toList());
    }

    private static Unit unit(int database, List<Request> requests) {
        return new Unit(
                false,
                List.of(),
                requests.stream().map(request -> new Unit.Step(database, request)).toList());
    }

    /**
     * Runs all {@code units}. This may take several calls of the program, since the program may
     * stop after any unit, and the cluster may refuse a call that is too large.
     */
    private List<Replies> run(List<Unit> units) {
        List<Replies> replies = new ArrayList<>();
        int unitsOfCall = units.size();
        while (replies.size() < units.size()) {
            List<Unit> next =
                    units.subList(
                            replies.size(), Math.min(units.size(), replies.size() + unitsOfCall));
            try {
                UnitResult.decode(target.call(call(next)).get()).stream()
                        .filter(result -> result.kind() != UnitResult.Kind.SEND_ALONE)
                        .forEach(result -> replies.add(Replies.of(result)));
            } catch (InterruptedException e) {
                throw new Failure(e);
            } catch (ExecutionException e) {
                Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
                if (!target.isInvalid(cause)) {
                    throw new Failure(cause);
                }
                if (next.size() == 1) {
                    replies.add(Replies.refused(String.valueOf(cause.getMessage())));
                } else {
                    unitsOfCall = next.size() / 2;
                }
            }
        }
        return replies;
    }

    private static ProgramCall call(List<Unit> units) {
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();
        units.forEach(unit -> encoded.writeBytes(unit.encode()));
        return new ProgramCall(RespProgram.NAME, List.of(Bytes.wrap(encoded.toByteArray())));
    }
}
