package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.PlainTable;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The pops from one key whose replies are not collected yet, so that their elements may have to go back. They must not
 * if the key was deleted or has expired meanwhile, even while it had no other elements.
 *
 * <p>While there are any, the plain table {@code clients} has the row {@code p database key}, with the three numbers of
 * a {@link Row}.
 */
public final class Loans {

    /**
     * @param open the number of loans
     * @param life counts the deletions and expiries of the key
     * @param deadline ends the present life
     */
    private record Row(long open, long life, long deadline) {

        Row nextLife() {
            return new Row(open, life + 1, Keyspace.NEVER);
        }
    }

    private final Database db;
    private final Bytes key;
    private final Bytes rowKey;
    private final PlainTable rows;

    public Loans(Database db, Bytes key) {
        this.db = db;
        this.key = key;
        this.rowKey = Bytes.wrap(new byte[] {'p', (byte) db.index()}).concat(key);
        this.rows = db.all().context().plainTable("clients");
    }

    /** Opens a loan just before a pop, and returns its receipt. */
    public Bytes open() {
        Row row = load().orElse(new Row(0, 0, Keyspace.NEVER));
        save(new Row(
                row.open() + 1, row.life(), Objects.requireNonNull(db.get(key)).deadline()));
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(row.life()).array());
    }

    /** Closes a loan, and returns whether its elements may go back. */
    public boolean close(Bytes receipt) {
        Row row = load().orElseThrow();
        save(new Row(row.open() - 1, row.life(), row.deadline()));
        return row.life() == receipt.getLong(0);
    }

    /** Notes that a client deletes a key, whether or not it exists. */
    public static void onDeletion(Database db, Bytes key) {
        update(db, key, Row::nextLife);
    }

    static void onDeadline(Database db, Bytes key, long deadline) {
        update(db, key, row -> new Row(row.open(), row.life(), deadline));
    }

    private static void update(Database db, Bytes key, UnaryOperator<Row> change) {
        if (db.all().has(Fix.LASTING_HANDOVER)) {
            Loans loans = new Loans(db, key);
            loans.load().map(change).ifPresent(loans::save);
        }
    }

    private Optional<Row> load() {
        return rows.get(rowKey)
                .map(Bytes::asByteBuffer)
                .map(in -> new Row(in.getLong(), in.getLong(), in.getLong()))
                .map(row -> row.deadline() <= db.nowMillis() ? row.nextLife() : row);
    }

    private void save(Row row) {
        if (row.open() == 0) {
            rows.delete(rowKey);
            return;
        }
        ByteBuffer out = ByteBuffer.allocate(3 * Long.BYTES);
        out.putLong(row.open()).putLong(row.life()).putLong(row.deadline());
        rows.put(rowKey, Bytes.wrap(out.array()));
    }
}
