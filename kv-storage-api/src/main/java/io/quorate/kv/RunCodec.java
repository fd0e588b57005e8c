package io.quorate.kv;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The encoding of {@link KvCommand.Run}: version, limits, members, name and arguments. */
final class RunCodec {

    /**
     * How many ints every encoding has: the version, three limits, the counts of members and of arguments, and the
     * length of the name.
     */
    private static final int FIXED_NUMBERS = 7;

    private RunCodec() {}

    static int bytesOf(KvCommand.Run run) {
        long numbers =
                (long) FIXED_NUMBERS + run.members().size() + run.arguments().size();
        long bytes = Integer.BYTES * numbers + run.program().name().length();
        for (Bytes argument : run.arguments()) {
            bytes += argument.size();
        }
        return Math.toIntExact(bytes);
    }

    static void put(ByteBuffer out, KvCommand.Run run) {
        out.putInt(run.program().version())
                .putInt(run.limits().keyBytesMax())
                .putInt(run.limits().valueBytesMax())
                .putInt(run.limits().commandBytesMax());
        out.putInt(run.members().size());
        run.members().forEach(member -> out.putInt(member.value()));
        Bytes name = Bytes.utf8(run.program().name());
        name.copyTo(out.putInt(name.size()));
        out.putInt(run.arguments().size());
        run.arguments().forEach(argument -> argument.copyTo(out.putInt(argument.size())));
    }

    static KvCommand.Run read(ByteBuffer in) {
        int version = in.getInt();
        KvLimits limits = new KvLimits(in.getInt(), in.getInt(), in.getInt());
        List<NodeId> members = list(in, () -> NodeId.of(in.getInt()));
        ProgramId program = new ProgramId(TransactionCodec.bytes(in).toUtf8(), version);
        return new KvCommand.Run(program, list(in, () -> TransactionCodec.bytes(in)), limits, members);
    }

    private static <T> List<T> list(ByteBuffer in, Supplier<T> item) {
        List<T> items = new ArrayList<>();
        for (long left = Integer.toUnsignedLong(in.getInt()); left > 0; left--) {
            items.add(item.get());
        }
        return items;
    }
}
