package com.example.signups;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** The second version of {@link Signups}, which also stores each user's domain. */
final class SignupsWithDomains extends Signups {

    static final String MIGRATE = "migrate to version 2";

    SignupsWithDomains(Path file) throws IOException {
        super(file);
    }

    @Override
    public int stateMachineVersion() {
        return 2;
    }

    @Override
    protected int versionRequiredBy(String command) {
        return command.equals(MIGRATE) ? 2 : 0;
    }

    @Override
    protected Long execute(Connection db, String command) throws SQLException {
        Statement sql = db.createStatement();
        boolean isMigrated = sql.executeQuery("PRAGMA user_version").getInt(1) == 2;
        if (command.equals(MIGRATE)) {
            if (!isMigrated) {
                sql.execute("ALTER TABLE users ADD COLUMN domain TEXT");
                sql.execute("PRAGMA user_version = 2");
            }
            return 0L;
        }
        long id = super.execute(db, command);
        if (isMigrated) {
            var update = db.prepareStatement("UPDATE users SET domain = ? WHERE id = ?");
            update.setString(1, command.substring(command.indexOf('@') + 1));
            update.setLong(2, id);
            update.execute();
        }
        return id;
    }
}
