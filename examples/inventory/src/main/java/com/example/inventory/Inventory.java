package com.example.inventory;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Decision;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.FileSnapshot;
import io.quorate.api.StateSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The stock of items, in RocksDB. A command such as {@code -3 apples} changes a stock and returns
 * the new one, or {@code refused} if the command is malformed or the stock would become negative.
 */
final class Inventory implements DurableStateMachine {

    private static final Bytes POSITION = Bytes.utf8("position");
    private static final Bytes STOCK = Bytes.utf8("stock/");
    private static final Bytes SESSION = Bytes.utf8("session/");
    private static final Pattern COMMAND = Pattern.compile("(-?\\d{1,9}) (.+)");

    private final Database database;

    Inventory(Path folder) throws IOException {
        database = new Database(folder);
    }

    /** The committed stock. Any thread may call this. */
    long stockOf(String item) {
        return number(database.get(STOCK.concat(Bytes.utf8(item))));
    }

    private static long number(Optional<Bytes> value) {
        return value.map(Codec.LONG::decode).orElse(0L);
    }

    @Override
    public long lastApplied() {
        return number(database.get(POSITION));
    }

    @Override
    public Bytes execute(Decision decision) {
        Matcher command = COMMAND.matcher(decision.command().toUtf8());
        if (!command.matches()) {
            return Bytes.utf8("refused");
        }
        Bytes key = STOCK.concat(Bytes.utf8(command.group(2)));
        long stock = number(database.getStaged(key)) + Long.parseLong(command.group(1));
        if (stock < 0) {
            return Bytes.utf8("refused");
        }
        database.stage(key, Optional.of(Codec.LONG.encode(stock)));
        return Codec.LONG.encode(stock);
    }

    @Override
    public void commit(long position, Map<Bytes, Optional<Bytes>> sessionRows) {
        sessionRows.forEach((key, value) -> database.stage(SESSION.concat(key), value));
        database.stage(POSITION, Optional.of(Codec.LONG.encode(position)));
        database.commit();
    }

    @Override
    public Map<Bytes, Bytes> sessionRows() {
        return database.scan(SESSION);
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return FileSnapshot.of(lastApplied(), database.checkpoint(), name -> name.endsWith(".sst"));
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        Path incoming = database.newDirectory();
        FileSnapshot.unpack(in, incoming);
        database.replaceWith(incoming);
    }

    @Override
    public void close() {
        database.close();
    }
}
