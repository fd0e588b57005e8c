package com.example.signups;

import io.quorate.store.sqlite.Migrations;
import io.quorate.store.sqlite.SqliteStore;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

/** The second version of {@link Signups}, which also stores each user's domain. */
final class SignupsWithDomains extends Signups {

    final SqliteStore store;

    SignupsWithDomains(Path file) throws IOException {
        this(SqliteStore.open(file, Migrations.onClassPath("db/migration").withBaseline("1")));
    }

    private SignupsWithDomains(SqliteStore store) {
        super(store);
        this.store = store;
    }

    @Override
    protected Long execute(Connection db, String email) throws SQLException {
        long id = super.execute(db, email);
        if (Migrations.hasRun(db, "2")) {
            var update = db.prepareStatement("UPDATE users SET domain = ? WHERE id = ?");
            update.setString(1, email.substring(email.indexOf('@') + 1));
            update.setLong(2, id);
            update.execute();
        }
        return id;
    }
}
