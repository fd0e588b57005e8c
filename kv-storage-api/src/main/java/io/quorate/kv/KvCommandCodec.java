package io.quorate.kv;

import io.quorate.api.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The encoding of commands in the log.
 *
 * <p>The first byte is the format version, and the second the kind of command. Each command has exactly one encoding.
 *
 * <p>The format may grow only in ways that an older node detects as {@link UnknownFormatException}: by a higher format
 * version, a new kind of command, operation or mutation, a new value of a flag, or extra trailing bytes. An older node
 * would treat any other change, such as a wider limit, as a malformed command, and would diverge.
 */
public final class KvCommandCodec {

    /** The maximum size of an encoded single write, excluding its key and value. */
    public static final int OVERHEAD_BYTES_MAX = 35 + KvOperationCodec.OVERHEAD_BYTES_MAX;

    private static final byte WRITE = 1;
    private static final byte COMMIT = 2;
    private static final byte OPEN_SESSION = 3;
    private static final byte END_SESSION = 4;
    private static final byte RUN = 5;
    private static final byte TICK = 6;

    private KvCommandCodec() {}

    public static Bytes encode(KvCommand command) {
        return command.action().dispatch(new Encoder(command));
    }

    /** The {@link KvCommand#timeMillis} of an encoded command; empty if it is too short or has none. */
    public static OptionalLong timeOf(Bytes command) {
        long millis = command.size() < 2 + Long.BYTES ? 0 : command.getLong(2);
        return millis > 0 ? OptionalLong.of(millis) : OptionalLong.empty();
    }

    private record Encoder(KvCommand command) implements KvCommand.Action.Handler<Bytes> {
        @Override
        public Bytes onWrite(KvCommand.Write write) {
            byte[] array = KvOperationCodec.encodeAfter(headerBytes(command), write.operation());
            header(array, WRITE, command);
            return Bytes.wrap(array);
        }

        @Override
        public Bytes onCommit(KvCommand.Commit commit) {
            Transaction transaction = commit.transaction();
            byte[] array = allocate(command, TransactionCodec.bytesOf(transaction));
            TransactionCodec.put(header(array, COMMIT, command), transaction);
            return Bytes.wrap(array);
        }

        @Override
        public Bytes onOpenSession(KvCommand.OpenSession open) {
            return encode(OPEN_SESSION, open.leaseMillis());
        }

        @Override
        public Bytes onEndSession(KvCommand.EndSession end) {
            return encode(END_SESSION, end.session());
        }

        @Override
        public Bytes onRun(KvCommand.Run run) {
            byte[] array = allocate(command, RunCodec.bytesOf(run));
            RunCodec.put(header(array, RUN, command), run);
            return Bytes.wrap(array);
        }

        @Override
        public Bytes onTick(KvCommand.Tick tick) {
            byte[] array = allocate(command, 0);
            header(array, TICK, command);
            return Bytes.wrap(array);
        }

        private Bytes encode(byte tag, long number) {
            byte[] array = allocate(command, Long.BYTES);
            header(array, tag, command).putLong(number);
            return Bytes.wrap(array);
        }
    }

    private static byte[] allocate(KvCommand command, int bodyBytes) {
        return new byte[headerBytes(command) + bodyBytes];
    }

    private static int headerBytes(KvCommand command) {
        return 11 + (command.session().isPresent() ? 24 : 0);
    }

    private static ByteBuffer header(byte[] array, byte tag, KvCommand command) {
        ByteBuffer out = ByteBuffer.wrap(array);
        out.put(KvOperationCodec.VERSION).put(tag).putLong(command.timeMillis());
        out.put((byte) (command.session().isPresent() ? 1 : 0));
        command.session()
                .ifPresent(call ->
                        out.putLong(call.session()).putLong(call.sequence()).putLong(call.acknowledged()));
        return out;
    }

    /**
     * Decodes a command. Memory use is proportional to the input, whatever lengths it declares.
     *
     * @throws UnknownFormatException if the bytes may be a command of a newer version
     * @throws IllegalArgumentException if the command is malformed
     */
    public static KvCommand decode(Bytes bytes) {
        try {
            return read(bytes);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a command of " + bytes.size() + " bytes is cut short", e);
        } catch (KvException e) {
            throw new IllegalArgumentException("a command is invalid: " + e.getMessage(), e);
        }
    }

    private static KvCommand read(Bytes bytes) {
        ByteBuffer in = bytes.asByteBuffer();
        byte tag = KvOperationCodec.tag(in);
        // Check the kind first: in a command of an unknown kind, the rest of the header may have a
        // different layout too.
        if (tag < WRITE || tag > TICK) {
            throw new UnknownFormatException("unknown command " + tag);
        }
        long timeMillis = in.getLong();
        Optional<SessionCall> session = TransactionCodec.flag(in)
                ? Optional.of(new SessionCall(in.getLong(), in.getLong(), in.getLong()))
                : Optional.empty();
        if (tag == WRITE) {
            return new KvCommand(new KvCommand.Write(KvOperationCodec.decodeRest(bytes, in)), session, timeMillis);
        }
        KvCommand.Action action = action(tag, in);
        if (in.hasRemaining()) {
            throw new UnknownFormatException(in.remaining() + " bytes follow the end of the command");
        }
        return new KvCommand(action, session, timeMillis);
    }

    private static KvCommand.Action action(byte tag, ByteBuffer in) {
        switch (tag) {
            case COMMIT:
                return new KvCommand.Commit(TransactionCodec.read(in));
            case OPEN_SESSION:
                return new KvCommand.OpenSession(in.getLong());
            case END_SESSION:
                return new KvCommand.EndSession(in.getLong());
            case RUN:
                return RunCodec.read(in);
            case TICK:
                return new KvCommand.Tick();
            default:
                throw new AssertionError(tag);
        }
    }
}
