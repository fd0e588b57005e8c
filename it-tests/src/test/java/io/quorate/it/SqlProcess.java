package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.Codec;
import io.quorate.api.Replica;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.store.sqlite.SqliteStore;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

/** As {@link NotesProcess}, with a database. It runs until its input ends. */
final class SqlProcess {

    private SqlProcess() {}

    /** Each command is a script, which it then tries to commit, as only the current rules allow. */
    static final class Scripts extends TransactionalStateMachine<String, String, Connection> {

        Scripts(int id, String... arguments) throws IOException {
            super(SqliteStore.open(Path.of(arguments[0], id + ".db")), Codec.STRING, Codec.STRING);
        }

        @Override
        protected String execute(Connection db, String script) throws SQLException {
            int count = db.createStatement().executeUpdate(script);
            try {
                db.commit();
                return "new " + count;
            } catch (SQLException e) {
                return "old " + count;
            }
        }
    }

    public static void main(String[] arguments) throws IOException {
        try (Scripts scripts = new Scripts(1, arguments);
                Replica replica = NotesProcess.start(1, scripts, arguments)) {
            new BufferedReader(new InputStreamReader(System.in, UTF_8))
                    .lines()
                    .map(script -> replica.typed(scripts)
                            .submit(script)
                            .toCompletableFuture()
                            .join())
                    .forEach(System.out::println);
        }
    }
}
