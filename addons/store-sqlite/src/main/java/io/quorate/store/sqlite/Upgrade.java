package io.quorate.store.sqlite;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.TimeZone;
import java.util.UUID;

/** A change of the database that comes with the code, and travels through the log as lines of text. */
sealed interface Upgrade {

    String RULES = "rules 1";
    String MIGRATE = "migrate";

    Bytes encode();

    /** @throws IOException if it comes from a later release, so that this replica cannot follow */
    static Upgrade decode(Bytes encoded) throws IOException {
        String[] lines = encoded.toUtf8().split("\n", 5);
        if (lines[0].equals(RULES) && lines.length == 2) {
            return new ToCurrentRules(lines[1]);
        }
        if (lines[0].equals(MIGRATE) && lines.length == 5) {
            return new Migrate(new Migration(lines[1], lines[4]), lines[2], lines[3]);
        }
        throw new IOException("this release does not know the upgrade '" + lines[0] + "'");
    }

    /** What a committed state lacks. */
    static List<Upgrade> pending(Connection connection, Migrations migrations) throws SQLException {
        List<Upgrade> pending = new ArrayList<>();
        if (!Rules.in(connection).areCurrent()) {
            pending.add(new ToCurrentRules(TimeZone.getDefault().getID()));
        }
        String previous = "";
        for (Migration file : migrations.lackedBy(connection)) {
            pending.add(new Migrate(file, migrations.baseline(), previous));
            previous = file.isRepeatable() ? previous : file.version();
        }
        return pending;
    }

    /** Never 0, and equal for members that have the same rules and the same files. */
    static long idOf(Migrations migrations) {
        StringBuilder all = new StringBuilder(RULES + "\n" + migrations.baseline());
        for (Migration file : migrations.files()) {
            all.append("\n" + file.script() + "\n" + file.checksum());
        }
        return UUID.nameUUIDFromBytes(all.toString().getBytes(StandardCharsets.UTF_8))
                .getMostSignificantBits();
    }

    /** See {@link Rules}. */
    record ToCurrentRules(String zone) implements Upgrade {

        @Override
        public Bytes encode() {
            return Bytes.utf8(RULES + "\n" + zone);
        }
    }

    /** @param previous the version that must have run before, since it may be rejected; empty for none */
    record Migrate(Migration file, String baseline, String previous) implements Upgrade {

        @Override
        public Bytes encode() {
            return Bytes.utf8(String.join("\n", MIGRATE, file.script(), baseline, previous, file.sql()));
        }
    }
}
