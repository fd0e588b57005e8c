package io.quorate.kv.resp.program.dump;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Work;
import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.wire.CommandTable;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All databases as the RDB file of Redis 7.0, made piece by piece. It holds about a piece and the largest element,
 * however large a value is. It is no command, and reads the data of every version of the program.
 */
public final class RdbFile {

    private static final int AUXILIARY_FIELD = 0xFA;
    private static final int DATABASE_SIZES = 0xFB;
    private static final int DATABASE = 0xFE;
    private static final int END = 0xFF;

    private static final CommandTable<DataCommand> NO_COMMANDS = new CommandTable<>(List.of());

    private final RdbAgenda agenda = new RdbAgenda();
    private long checksum;

    /** Begins a file that is dated {@code groupMillis}, by the clock of the group. */
    public RdbFile(long groupMillis) {
        agenda.then(all -> header(groupMillis - all.context().timeOffsetMillis()));
        agenda.thenEach(Databases.COUNT, (all, index) -> database(all.get((int) index)));
        agenda.then(all -> agenda.out().unsignedByte(END));
    }

    public boolean isComplete() {
        return agenda.isEmpty();
    }

    /**
     * The next bytes of a file that is not complete; possibly none.
     *
     * @param context a new query, which sees the same state and time as all earlier ones
     */
    public List<Bytes> nextPiece(ProgramContext context) {
        Databases all = new Databases(
                context, new Unlimited(context.work()), context.random(), Databases.TYPED_VERSION, NO_COMMANDS);
        List<Bytes> piece = new ArrayList<>(agenda.nextPiece(all));
        piece.forEach(bytes -> checksum = Footer.checksum(checksum, bytes));
        if (isComplete()) {
            piece.add(new RdbOutput().littleEndian(checksum, Long.BYTES).bytes());
        }
        return piece;
    }

    private void header(long unixMillis) {
        agenda.out().raw(Text.bytes("REDIS00" + Footer.VERSION));
        field("redis-ver", "7.0.0");
        field("ctime", Long.toString(unixMillis / 1_000));
    }

    private void field(String name, String value) {
        agenda.out().unsignedByte(AUXILIARY_FIELD).string(Text.bytes(name)).string(Text.bytes(value));
    }

    private void database(Database db) {
        if (db.size() > 0) {
            agenda.out().unsignedByte(DATABASE).number(db.index());
            agenda.out().unsignedByte(DATABASE_SIZES).number(db.size()).number(db.sizeWithDeadline());
            keysAfter(db, null);
        }
    }

    /** Puts the next keys on the agenda, and then the search for more. */
    private void keysAfter(Database db, @Nullable Bytes lastKey) {
        int index = db.index();
        List<Entry> entries = entriesAfter(db, lastKey);
        entries.forEach(entry -> agenda.then(new RdbKey(agenda, index, entry)::write));
        if (!entries.isEmpty()) {
            Bytes last = entries.get(entries.size() - 1).key();
            agenda.then(all -> keysAfter(all.get(index), last));
        }
    }

    private static List<Entry> entriesAfter(Database db, @Nullable Bytes lastKey) {
        long hash = lastKey == null ? 0 : Entry.hashOf(lastKey);
        List<Entry> entries = new ArrayList<>();
        long[] bytes = {0};
        db.scan(hash, entry -> {
            boolean isWritten = lastKey != null
                    && entries.isEmpty()
                    && Entry.hashOf(entry.key()) == hash
                    && entry.key().compareTo(lastKey) <= 0;
            if (!isWritten) {
                entries.add(entry);
                bytes[0] += (long) Budget.ELEMENT_BYTES + entry.storedBytes();
            }
            return bytes[0] < RdbAgenda.PIECE_BYTES;
        });
        return entries;
    }

    /** Counts the work of a piece. Whatever has been stored must be written, so it refuses nothing. */
    private record Unlimited(Work work) implements Budget {
        @Override
        public boolean allowsAnotherUnit() {
            return true;
        }

        @Override
        public void spend(long steps) {
            work.charge(steps);
        }

        @Override
        public void changed(long valueBytes) {
            throw new IllegalStateException("writing an RDB file changes nothing");
        }

        @Override
        public void beginScan() {}

        @Override
        public void scanned(Keyspace.Item item) {}

        @Override
        public void replied(long bytes) {}

        @Override
        public void checkReplySize(long bytes) {}

        @Override
        public void checkMemory(long elements, long stringBytes) {}
    }
}
