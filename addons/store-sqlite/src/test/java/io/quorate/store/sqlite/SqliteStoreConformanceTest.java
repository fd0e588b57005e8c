package io.quorate.store.sqlite;

import io.quorate.api.TransactionalStore;
import io.quorate.testkit.store.TransactionalStoreTck;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

class SqliteStoreConformanceTest extends TransactionalStoreTck<Connection> {

    @Override
    protected TransactionalStore<Connection> open(Path folder) throws IOException {
        return SqliteStore.open(folder.resolve("test.db"), db -> Sql.texts(db, "PRAGMA max_page_count = 500"));
    }

    @Override
    protected void createSchema(Connection db) throws SQLException {
        Sql.run(db, "CREATE TABLE pairs (key TEXT PRIMARY KEY, value)");
    }

    @Override
    protected void put(Connection db, String key, String value) throws SQLException {
        Sql.texts(db, "REPLACE INTO pairs VALUES (?, ?) RETURNING key", key, value);
    }

    @Override
    protected Optional<String> get(Connection db, String key) throws SQLException {
        return Sql.texts(db, "SELECT value FROM pairs WHERE key = ?", key).stream()
                .findFirst();
    }

    @Override
    protected void provokeFailure(Connection db) throws SQLException {
        Sql.run(db, "INSERT INTO pairs VALUES ('large', zeroblob(10000000))");
    }
}
