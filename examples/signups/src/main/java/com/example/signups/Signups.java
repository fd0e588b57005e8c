package com.example.signups;

import io.quorate.api.Codec;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.store.sqlite.SqliteStore;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

/** Users in SQLite. A command is an e-mail address, and its result the ID of the new user. */
class Signups extends TransactionalStateMachine<String, Long, Connection> {

    Signups(Path file) throws IOException {
        this(SqliteStore.open(file));
    }

    Signups(SqliteStore store) {
        super(store, Codec.STRING, Codec.LONG);
    }

    @Override
    protected Long execute(Connection db, String email) throws SQLException {
        var insert = db.prepareStatement("INSERT INTO users (email) VALUES (?) RETURNING id");
        insert.setString(1, email);
        return insert.executeQuery().getLong(1);
    }

    long count() {
        return query(
                db -> db.createStatement().executeQuery("SELECT count(*) FROM users").getLong(1));
    }
}
