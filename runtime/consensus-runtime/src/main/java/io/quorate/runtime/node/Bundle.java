package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import io.quorate.support.ReservedGroups;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/**
 * The payload in which the messages of many groups travel together: those of their engines, and forwarded commands with
 * their results. For each, the layout is big-endian: its target (1 byte; 0 for the engine, 1 for {@code submit}), its
 * kind (1), its generation (4), the size of its {@link GroupFrame} (4), and that frame.
 */
final class Bundle {

    private static final int HEADER_BYTES = 2 + 2 * Integer.BYTES;
    private static final int ENGINE = 0;
    private static final int SUBMIT = 1;

    private Bundle() {}

    /** Whether a bundle can hold messages with this {@link GroupMessage#target}. */
    static boolean carries(int target) {
        return target == ReservedGroups.HOSTED_ENGINES || target == ReservedGroups.HOSTED_SUBMIT;
    }

    /** The bytes that a message takes in a bundle. */
    static int sizeOf(GroupMessage message) {
        return HEADER_BYTES + message.frame().size();
    }

    static Bytes encode(List<GroupMessage> messages) {
        int size = 0;
        for (GroupMessage message : messages) {
            size += sizeOf(message);
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        for (GroupMessage message : messages) {
            out.put((byte) (message.target() == ReservedGroups.HOSTED_SUBMIT ? SUBMIT : ENGINE))
                    .put((byte) message.kind())
                    .putInt(message.generation())
                    .putInt(message.frame().size());
            message.frame().writeTo(out);
        }
        return Bytes.wrap(out.array());
    }

    /**
     * Passes on the messages in order, and skips those with an unknown target.
     *
     * @throws IllegalArgumentException at the first message that is malformed
     */
    static void decode(Bytes payload, Consumer<GroupMessage> receiver) {
        ByteBuffer in = payload.asByteBuffer();
        while (in.remaining() >= HEADER_BYTES) {
            int target = in.get();
            int kind = Byte.toUnsignedInt(in.get());
            int generation = in.getInt();
            int size = in.getInt();
            if (generation < 0 || size < GroupFrame.HEADER_BYTES || size > in.remaining()) {
                throw new IllegalArgumentException(
                        "a bundle has a frame of " + size + " bytes in generation " + generation);
            }
            GroupFrame frame = GroupFrame.read(in, payload, size);
            if (target == ENGINE || target == SUBMIT) {
                receiver.accept(new GroupMessage(
                        target == SUBMIT ? ReservedGroups.HOSTED_SUBMIT : ReservedGroups.HOSTED_ENGINES,
                        generation,
                        kind,
                        frame));
            }
        }
        if (in.hasRemaining()) {
            throw new IllegalArgumentException("a bundle ends within a header");
        }
    }
}
