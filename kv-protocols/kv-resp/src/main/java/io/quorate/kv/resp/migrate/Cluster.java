package io.quorate.kv.resp.migrate;

import io.quorate.api.Bytes;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.migration.MigrationTarget;
import io.quorate.kv.resp.program.LargeUnit;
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

/** Runs Redis commands in the target cluster of a migration, by calling the program that implements them. */
final class Cluster {

    /** A call has failed for a reason that is unrelated to its commands, or was interrupted. */
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Failure(Throwable cause) {
            super(cause instanceof InterruptedException ? "interrupted" : cause.getMessage(), cause);
        }
    }

    /**
     * The replies to a {@link Unit} (a command or a transaction), each without its last line break. A refused unit has
     * a single error.
     */
    record Replies(List<String> lines) {

        static Replies of(UnitResult result) {
            return result.ran()
                    ? new Replies(result.replies().stream()
                            .map(reply -> Text.of(reply.slice(0, reply.size() - END.length())))
                            .toList())
                    : refused(
                            result.replies().isEmpty()
                                    ? "the reply is too large"
                                    : result.replies().get(0).toUtf8());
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

    /** The size of the pieces in which a large value or request is sent. */
    static final int PIECE_BYTES = 256 << 10;

    private static final int PIECE_BYTES_MIN = 256;

    /** No cluster takes a larger command. */
    private static final int COMMAND_BYTES_MAX = 16 << 20;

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

    /** Runs commands in order, each as its own unit, so that the failure of one affects no other. */
    List<Replies> separately(int database, List<Request> requests) {
        return run(requests.stream()
                .map(request -> unit(database, List.of(request)))
                .toList());
    }

    private static Unit unit(int database, List<Request> requests) {
        return new Unit(
                false,
                List.of(),
                requests.stream()
                        .map(request -> new Unit.Step(database, request))
                        .toList());
    }

    /**
     * Runs all {@code units}. This may take several calls of the program, since the program may stop after any unit,
     * and the cluster may refuse a call that is too large.
     */
    private List<Replies> run(List<Unit> units) {
        List<Replies> replies = new ArrayList<>();
        int unitsOfCall = units.size();
        while (replies.size() < units.size()) {
            List<Unit> next = units.subList(replies.size(), Math.min(units.size(), replies.size() + unitsOfCall));
            try {
                call(next).stream()
                        .filter(result -> result.kind() != UnitResult.Kind.SEND_ALONE)
                        .forEach(result -> replies.add(Replies.of(result)));
            } catch (Invalid e) {
                if (next.size() == 1) {
                    replies.add(upload(next.get(0), PIECE_BYTES));
                } else {
                    unitsOfCall = next.size() / 2;
                }
            }
        }
        return replies;
    }

    /** Runs a unit that is too large for a call as a {@link LargeUnit}. */
    private Replies upload(Unit unit, int pieceBytes) {
        Bytes encoded = Bytes.wrap(unit.encode());
        Replies last = new Replies(List.of());
        for (LargeUnit piece : LargeUnit.split(encoded, encoded.size(), TemporaryKey.newName(), pieceBytes)) {
            try {
                last = Replies.of(call(List.of(piece.toUnit())).get(0));
            } catch (Invalid e) {
                return pieceBytes > PIECE_BYTES_MIN
                        ? upload(unit, pieceBytes / 4)
                        : Replies.refused(String.valueOf(e.getMessage()));
            }
            if (last.error().isPresent()) {
                break;
            }
        }
        return last;
    }

    /**
     * Whether the cluster has too little memory for a request of this size. It asks with the first byte of an upload,
     * which expires.
     */
    boolean lacksMemoryFor(int bytes) {
        LargeUnit first = new LargeUnit(TemporaryKey.newName(), bytes, bytes, 0, Bytes.utf8("?"));
        try {
            return call(List.of(first.toUnit())).get(0).kind() == UnitResult.Kind.REFUSED;
        } catch (Invalid e) {
            // The program is too old for uploads, and so has no such limit.
            return false;
        }
    }

    private List<UnitResult> call(List<Unit> units) throws Invalid {
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();
        for (Unit unit : units) {
            byte[] bytes = unit.encode();
            if (bytes.length > COMMAND_BYTES_MAX) {
                throw new Invalid("the request is too large");
            }
            encoded.writeBytes(bytes);
        }
        try {
            List<Bytes> arguments = List.of(Bytes.wrap(encoded.toByteArray()));
            return UnitResult.decode(
                    target.call(new ProgramCall(RespProgram.NAME, arguments)).get());
        } catch (InterruptedException e) {
            throw new Failure(e);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            if (target.isInvalid(cause)) {
                throw new Invalid(String.valueOf(cause.getMessage()));
            }
            throw new Failure(cause);
        }
    }

    /** The cluster has refused a call for its content, such as its size. */
    private static final class Invalid extends Exception {
        private static final long serialVersionUID = 1L;

        Invalid(String reason) {
            super(reason);
        }
    }
}
