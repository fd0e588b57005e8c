package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvError;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.Programs;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The command for a call that may add only so many bytes to the keys and values. A call that would add more changes
 * nothing, and no session records it, so it can be proposed again. Internal.
 *
 * <p>It is a run of the pseudo-program {@link #ID}, at which older releases stop. Its first argument has the bound (8
 * bytes), and whether the call is merged (1 byte). The arguments of the call follow.
 *
 * @param call a {@link LimitedCall} or a {@link MergedCall}
 * @hidden
 */
public record BoundedCall(KvCommand.Run call, long growthBytesMax) {

    /** All members must support it before such a command is proposed. */
    public static final ProgramId ID = new ProgramId(Programs.BOUNDED_CALL, 1);

    private static final int HEADER_BYTES = Long.BYTES + 1;
    private static final String GROWTH = "the growth of a bounded call";

    /** Whether a command has a form that can be bounded. */
    public static boolean accepts(KvCommand.Run call) {
        return call.program().equals(LimitedCall.ID) || call.program().equals(MergedCall.ID);
    }

    /** The command. */
    public KvCommand.Run encode() {
        byte isMerged = (byte) (call.program().equals(MergedCall.ID) ? 1 : 0);
        List<Bytes> arguments = new ArrayList<>(1 + call.arguments().size());
        arguments.add(Bytes.wrap(ByteBuffer.allocate(HEADER_BYTES)
                .putLong(growthBytesMax)
                .put(isMerged)
                .array()));
        arguments.addAll(call.arguments());
        return new KvCommand.Run(ID, arguments, call.limits(), call.members());
    }

    /** Empty unless the command is a well-formed run of {@link #ID}. */
    public static Optional<BoundedCall> decode(KvCommand.Run run) {
        List<Bytes> arguments = run.arguments();
        if (!run.program().equals(ID) || arguments.isEmpty() || arguments.get(0).size() != HEADER_BYTES) {
            return Optional.empty();
        }
        ByteBuffer in = arguments.get(0).asByteBuffer();
        long bound = in.getLong();
        ProgramId form = in.get() == 0 ? LimitedCall.ID : MergedCall.ID;
        return Optional.of(new BoundedCall(
                new KvCommand.Run(form, arguments.subList(1, arguments.size()), run.limits(), run.members()), bound));
    }

    /** The bytes that a call would have added, if it has failed for its bound. */
    public static OptionalLong neededBytes(KvError error) {
        return error instanceof KvError.TooLarge large && large.what().equals(GROWTH)
                ? OptionalLong.of(large.bytes())
                : OptionalLong.empty();
    }

    static boolean isExceeded(KvOutcome outcome) {
        return outcome instanceof KvOutcome.Rejected rejected
                && neededBytes(rejected.error()).isPresent();
    }

    /** The outcome of a call that has made these changes, unless they add too much. */
    static KvOutcome checked(KvOutcome outcome, Draft draft, long growthBytesMax) {
        // Measuring reads each changed key, and the state grows by no more than has changed.
        if (outcome instanceof KvOutcome.Rejected || draft.changedBytes() <= growthBytesMax) {
            return outcome;
        }
        long growth = draft.growthBytes();
        return growth <= growthBytesMax
                ? outcome
                : new KvOutcome.Rejected(new KvError.TooLarge(GROWTH, growth, growthBytesMax));
    }
}
