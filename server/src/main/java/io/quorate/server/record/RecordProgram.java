package io.quorate.server.record;

import io.quorate.api.Bytes;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.PlainTable;
import io.quorate.kv.program.ProgramContext;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Stores one record: its revision in 8 bytes, then a body that this program does not interpret. So no rule about the
 * body is replicated code.
 *
 * <ul>
 *   <li>Without arguments, it replies with the record, which is empty if none was stored.
 *   <li>With a revision and a body, it stores the body if that revision is the stored one. It then emits the record,
 *       and replies with the new revision. Otherwise the reply is empty.
 * </ul>
 */
public abstract class RecordProgram implements KvProgram {

    private static final Bytes KEY = Bytes.utf8("table");

    private final String name;
    private final String tableName;

    protected RecordProgram(String name, String tableName) {
        this.name = name;
        this.tableName = tableName;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final boolean preventsDowngrade() {
        return true;
    }

    @Override
    public final Bytes run(ProgramContext context, List<Bytes> arguments) {
        PlainTable table = context.plainTable(tableName);
        Bytes stored = table.get(KEY).orElse(Bytes.EMPTY);
        if (arguments.isEmpty()) {
            return stored;
        }
        if (arguments.size() != 2 || arguments.get(0).size() != Long.BYTES) {
            throw new KvException(new KvError.Invalid(name + " takes a revision and a body"));
        }
        if (arguments.get(0).getLong(0) != (stored.isEmpty() ? 0 : stored.getLong(0))) {
            return Bytes.EMPTY;
        }
        Bytes revision = revision(context.version());
        Bytes record = revision.concat(arguments.get(1));
        table.put(KEY, record);
        context.emit(record);
        return revision;
    }

    static Bytes revision(long number) {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }
}
