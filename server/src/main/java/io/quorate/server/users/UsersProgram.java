package io.quorate.server.users;

import io.quorate.api.Bytes;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.PlainTable;
import io.quorate.kv.program.ProgramContext;
import io.quorate.server.peer.Features;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Stores the table of users as one record: its revision in 8 bytes, then bytes that this program
 * does not interpret. So no rule about users is replicated code.
 *
 * <ul>
 *   <li>Without arguments, it replies with the record, which is empty if none was stored.
 *   <li>With a revision and a table, it stores the table if that revision is the stored one. It
 *       then emits the record, and replies with the new revision. Otherwise the reply is empty.
 * </ul>
 */
public final class UsersProgram implements KvProgram {

    public static final String NAME = Features.USERS_PROGRAM;

    private static final String TABLE = "users";
    private static final Bytes KEY = Bytes.utf8("table");

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean preventsDowngrade() {
        return true;
    }

    @Override
    public Bytes run(ProgramContext context, List<Bytes> arguments) {
        PlainTable table = context.plainTable(TABLE);
        Bytes stored = table.get(KEY).orElse(Bytes.EMPTY);
        if (arguments.isEmpty()) {
            return stored;
        }
        if (arguments.size() != 2 || arguments.get(0).size() != Long.BYTES) {
            throw new KvException(new KvError.Invalid(NAME + " takes a revision and a table"));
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
