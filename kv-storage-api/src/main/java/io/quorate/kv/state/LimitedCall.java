package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvException;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.program.Work;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The command for a call that fails once it exceeds {@link Work#CALL_STEPS_MAX}, or changes more than the leader has
 * allowed.
 *
 * <p>A plain {@link KvCommand.Run} has no such limit, so that replaying an old log gives the same outcomes. A limited
 * call is encoded as a run of the pseudo-program {@link #ID}, not as a new kind of command: older releases would skip
 * an unknown kind of command and diverge, but they stop at a program that they lack. The first argument holds the
 * version of the real program (4 bytes), the most bytes that the call may change (4 bytes), and the name of the real
 * program. The arguments of the real program follow.
 */
public final class LimitedCall {

    /**
     * The pseudo-program that marks a call as subject to limits on its work and its changes. All members must support
     * it before such a call is proposed.
     */
    public static final ProgramId ID = new ProgramId(Programs.LIMITED_CALL, 1);

    /**
     * The pseudo-program that a {@link #wakeUp} command names instead of {@link #ID}. A node whose build does not
     * support wake-ups lacks this program, so it stops at such a command instead of skipping it.
     */
    static final ProgramId WAKE_UP = new ProgramId(Programs.LIMITED_CALL, 2);

    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    private LimitedCall() {}

    /**
     * Wraps a call in a limited call. A call of {@link TimeToLive} is returned unchanged: it needs no limit, since it
     * touches only one key.
     */
    public static KvCommand.Run of(KvCommand.Run run) {
        return of(run, ProgramContext.CHANGED_BYTES_MAX);
    }

    /** As {@link #of(KvCommand.Run)}, with another limit than {@link ProgramContext#CHANGED_BYTES_MAX}. */
    public static KvCommand.Run of(KvCommand.Run run, int changedBytesMax) {
        ProgramId program = run.program();
        return program.equals(TimeToLive.ID) ? run : wrap(ID, run, changedBytesMax);
    }

    /**
     * The command that runs {@link KvProgram#wake} if the program's wake time has passed, and otherwise does nothing.
     */
    public static KvCommand.Run wakeUp(KvCommand.Run run, int changedBytesMax) {
        return wrap(WAKE_UP, run, changedBytesMax);
    }

    private static KvCommand.Run wrap(ProgramId form, KvCommand.Run run, int changedBytesMax) {
        ProgramId program = run.program();
        List<Bytes> arguments = new ArrayList<>(1 + run.arguments().size());
        ByteBuffer header =
                ByteBuffer.allocate(HEADER_BYTES).putInt(program.version()).putInt(changedBytesMax);
        arguments.add(Bytes.wrap(header.array()).concat(Bytes.utf8(program.name())));
        arguments.addAll(run.arguments());
        return new KvCommand.Run(form, arguments, run.limits(), run.members());
    }

    /**
     * Unwraps a limited call, a wake-up, a {@link MergedCall} or a {@link BoundedCall} to the call of the real program.
     * Returns any other command unchanged, and empty if the wrapper is malformed.
     */
    public static Optional<KvCommand.Run> callIn(KvCommand.Run run) {
        if (run.program().equals(BoundedCall.ID)) {
            return BoundedCall.decode(run).flatMap(bounded -> callIn(bounded.call()));
        }
        if (run.program().equals(MergedCall.ID)) {
            return callIn(MergedCall.limitedCallIn(run));
        }
        if (!run.program().equals(ID) && !run.program().equals(WAKE_UP)) {
            return Optional.of(run);
        }
        List<Bytes> arguments = run.arguments();
        return arguments.isEmpty()
                ? Optional.empty()
                : program(arguments.get(0))
                        .map(program -> new KvCommand.Run(
                                program, arguments.subList(1, arguments.size()), run.limits(), run.members()));
    }

    /** The most bytes that a well-formed limited call may change. */
    static int changedBytesMax(KvCommand.Run limited) {
        return limited.arguments().get(0).asByteBuffer().getInt(Integer.BYTES);
    }

    private static Optional<ProgramId> program(Bytes encoded) {
        if (encoded.size() < HEADER_BYTES) {
            return Optional.empty();
        }
        String name = encoded.slice(HEADER_BYTES, encoded.size()).toUtf8();
        try {
            return Optional.of(new ProgramId(name, encoded.asByteBuffer().getInt()));
        } catch (KvException malformed) {
            return Optional.empty();
        }
    }
}
