package io.quorate.store.sqlite;

import java.io.File;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Where SQLite puts the journal of a large statement, and the runs of a large sort. */
final class TemporaryFolder {

    private TemporaryFolder() {}

    /** The folder that SQLite chooses. The candidates are in its order. */
    static Optional<File> of(Connection connection) throws SQLException {
        Stream<String> usual = File.separatorChar == '/'
                ? Stream.of(
                        System.getenv("SQLITE_TMPDIR"), System.getenv("TMPDIR"), "/var/tmp", "/usr/tmp", "/tmp", ".")
                : Stream.of(System.getenv("TMP"), System.getenv("TEMP"), ".");
        return Stream.concat(Sql.texts(connection, "PRAGMA temp_store_directory").stream(), usual)
                .filter(Objects::nonNull)
                .map(File::new)
                .filter(folder -> folder.isDirectory() && Files.isWritable(folder.toPath()))
                .findFirst();
    }

    /**
     * Gives SQLite the JVM's folder if it has none, as on a read-only root. That holds for the whole process, whose
     * other databases had no folder either.
     */
    static synchronized void provide(Connection connection) throws SQLException {
        if (of(connection).isPresent()) {
            return;
        }
        String folder = System.getProperty("java.io.tmpdir");
        try {
            Sql.run(connection, "PRAGMA temp_store_directory = " + Sql.literal(folder));
        } catch (SQLException e) {
            throw new SQLException(
                    "SQLite has no temporary folder that it can write to; name one in the environment variable SQLITE_TMPDIR",
                    e);
        }
    }
}
