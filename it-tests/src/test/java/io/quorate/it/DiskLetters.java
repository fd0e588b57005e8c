package io.quorate.it;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.StateMachine;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.internal.DurableFiles;
import io.quorate.store.rocksdb.KeyValues;
import io.quorate.store.rocksdb.RocksStore;
import io.quorate.store.sqlite.SqliteStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import org.rocksdb.RocksDB;

/** A text to which each command appends, in each kind of state on disk. {@code !} is no letter. */
enum DiskLetters {
    SQLITE,
    ROCKSDB,
    PLAIN;

    private static final Bytes KEY = Bytes.utf8("text");

    StateMachine open(Path folder) throws IOException {
        return switch (this) {
            case SQLITE -> new InSqlite(folder);
            case ROCKSDB -> new InRocks(folder);
            case PLAIN -> new PlainLetters(folder);
        };
    }

    /** Writes a database as an application does before it has a replica. */
    void create(Path folder, String text) throws Exception {
        DurableFiles.createDirectories(folder);
        switch (this) {
            case SQLITE -> {
                try (Connection db = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("letters.db"))) {
                    InSqlite.append(db, text);
                }
            }
            case ROCKSDB -> {
                Path plain = Files.createTempDirectory(folder.getParent(), "plain");
                try (RocksDB db = RocksDB.open(plain.toString())) {
                    db.put(KEY.toByteArray(), Bytes.utf8(text).toByteArray());
                }
                RocksStore.importDatabase(plain, folder);
            }
            case PLAIN -> Files.writeString(folder.resolve("letters"), "text=" + text);
        }
    }

    static String textOf(StateMachine state) {
        if (state instanceof InSqlite sqlite) {
            return sqlite.query(InSqlite::text);
        }
        return state instanceof InRocks rocks ? rocks.query(InRocks::text) : ((PlainLetters) state).text();
    }

    private static String checked(String text) {
        if (text.endsWith("!")) {
            throw new IllegalArgumentException("no letter");
        }
        return text;
    }

    static class InSqlite extends TransactionalStateMachine<String, String, Connection> {

        InSqlite(Path folder) throws IOException {
            super(SqliteStore.open(folder.resolve("letters.db")), Codec.STRING, Codec.STRING);
        }

        static void append(Connection db, String letter) throws SQLException {
            try (Statement create = db.createStatement()) {
                create.execute("CREATE TABLE IF NOT EXISTS letters (letter)");
            }
            try (PreparedStatement insert = db.prepareStatement("INSERT INTO letters VALUES (?)")) {
                insert.setString(1, letter);
                insert.execute();
            }
        }

        private static String text(Connection db) throws SQLException {
            if (!db.getMetaData().getTables(null, null, "letters", null).next()) {
                return "";
            }
            return db.createStatement()
                    .executeQuery("SELECT group_concat(letter, '') FROM letters")
                    .getString(1);
        }

        @Override
        protected String execute(Connection db, String letter) throws SQLException {
            append(db, letter);
            return checked(query(InSqlite::text));
        }
    }

    static class InRocks extends TransactionalStateMachine<String, String, KeyValues> {

        InRocks(Path folder) throws IOException {
            super(RocksStore.open(folder), Codec.STRING, Codec.STRING);
        }

        private static String text(KeyValues data) {
            return data.get(KEY).orElse(Bytes.EMPTY).toUtf8();
        }

        @Override
        protected String execute(KeyValues data, String letter) {
            data.put(KEY, Bytes.utf8(text(data) + letter));
            return checked(text(data));
        }
    }
}
