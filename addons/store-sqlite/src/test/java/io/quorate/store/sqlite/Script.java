package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.CanonicalState;
import io.quorate.api.Codec;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Decision;
import io.quorate.api.GroupContext;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TransactionalStateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs the lines of each command as SQL, and returns the first value of the last one. It catches what a line throws
 * that begins with a question mark.
 */
final class Script extends TransactionalStateMachine<String, String, Connection> {

    static final Instant NOW = Instant.parse("2031-02-03T04:05:06.789Z");

    /** The code of a command. */
    interface Code {
        Object run(Connection db) throws Exception;
    }

    private final List<Code> codes = new ArrayList<>();
    private long position;

    Script(Path file) throws IOException {
        this(SqliteStore.open(file));
    }

    Script(SqliteStore store) {
        super(store, Codec.STRING, Codec.STRING);
        position = store.position();
        attachGroupContext((GroupContext) Proxy.newProxyInstance(
                Script.class.getClassLoader(),
                new Class<?>[] {GroupContext.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "now" -> NOW.plusSeconds(position - 1);
                    case "position" -> position;
                    default -> 1;
                }));
    }

    @Override
    protected String execute(Connection db, String command) throws Exception {
        if (command.startsWith("#")) {
            return String.valueOf(
                    codes.get(Integer.parseInt(command.substring(1))).run(db));
        }
        String last = "";
        for (String line : command.split("\n", -1)) {
            try {
                last = valueOf(db, line.replaceFirst("^\\?", ""));
            } catch (SQLException e) {
                if (!line.startsWith("?")) {
                    throw e;
                }
            }
        }
        return last;
    }

    /** Leaves its statement open, as a careless application would. */
    private static String valueOf(Connection db, String sql) throws SQLException {
        PreparedStatement statement = db.prepareStatement(sql);
        if (!statement.execute()) {
            return "";
        }
        ResultSet rows = statement.getResultSet();
        return rows.next() ? String.valueOf(rows.getString(1)) : "";
    }

    /** Adds a command to the open batch, and returns its result or why it was rejected. */
    String run(String... lines) {
        try {
            return decodeResult(execute(new Decision(++position, 1, encodeCommand(String.join("\n", lines)))));
        } catch (CommandFailedException e) {
            return "rejected: " + e.getMessage();
        }
    }

    String call(Code code) {
        codes.add(code);
        return run("#" + (codes.size() - 1));
    }

    /** Applies the store's upgrades as a group does, and returns why any were rejected. */
    String upgrade() {
        StringBuilder rejections = new StringBuilder();
        for (Bytes upgrade : storeUpgrades().pending()) {
            rejections.append(upgrade(upgrade));
        }
        return rejections.toString();
    }

    String upgrade(Bytes upgrade) {
        commit();
        position++;
        String rejection = applyStoreUpgrade(upgrade).orElse("");
        commit();
        return rejection;
    }

    /** With the current rules. */
    static Script upgraded(SqliteStore store) {
        Script script = new Script(store);
        assertThat(script.upgrade()).isEmpty();
        return script;
    }

    /** Runs SQL on a file, as an application does that has no store. */
    static Path plain(Path file, String sql) throws SQLException {
        try (Connection db = DriverManager.getConnection("jdbc:sqlite:" + file.toUri())) {
            Sql.run(db, sql);
        }
        return file;
    }

    /** Loads a snapshot of another script. */
    void restoreFrom(Script source) throws IOException {
        commit();
        source.commit();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StateSnapshot snapshot = source.prepareSnapshot()) {
            snapshot.writeTo(out);
        }
        position = source.position;
        restore(position, new ByteArrayInputStream(out.toByteArray()));
    }

    void commit() {
        commit(position, Map.of());
    }

    /** Commits, and runs a query. */
    String ask(String sql) {
        commit();
        return query(db -> valueOf(db, sql));
    }

    byte[] canonical() throws IOException {
        commit();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CanonicalState.write(this, out);
        return out.toByteArray();
    }
}
