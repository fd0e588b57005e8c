package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.FeedSource;
import io.quorate.api.GroupContext;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.TypedStateMachine;
import io.quorate.store.rocksdb.KeyValues;
import io.quorate.store.rocksdb.RocksStore;
import io.quorate.store.sqlite.SqliteStore;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * A list of commands and timers, in each kind of typed state. Each is appended before the {@link Code} may fail on it,
 * so a failure leaves half a change. The command {@code a|b|c} also sets the timers {@code b} and {@code c}. A result
 * is the command, {@code #}, and the list's length.
 */
enum Brittle {
    MEMORY,
    /** In memory, without time and timers. */
    UNVERSIONED,
    SQLITE,
    ROCKSDB;

    /** What differs between the deployments of the application, and between its machines. */
    interface Code {
        /**
         * @param step a command or a timer, {@code decode:} and a command, {@code encode:} and a result, {@code :load},
         *     or {@code :save} unless the list is empty
         */
        void run(String step);
    }

    /** An open state machine, and the query of its list. */
    record State(AbstractTypedStateMachine<String, String> machine, Supplier<List<String>> list) {}

    /** Never fails. */
    static final Code MENDED = step -> {};

    /** Fails on the commands and timers that begin with one of its words. */
    static final Code FAULTY = step -> {
        switch (step.split("[ |#]", 2)[0]) {
            case "deep" -> depth(Integer.MAX_VALUE);
            case "huge" -> fill(Integer.MAX_VALUE);
            case "bad" -> throw new UncheckedIOException(step, new IOException());
            case "interrupted" -> FaultyCode.<RuntimeException>throwUndeclared(new InterruptedException(step));
            case "decode:garbled" -> throw new IllegalArgumentException(step);
            case "encode:unspeakable" -> throw new LinkageError(step);
            default -> {}
        }
    };

    /** Only the empty state can be saved, so the log is all that a replica has. */
    static Code withoutSnapshots(Code code) {
        return step -> {
            if (step.equals(":save")) {
                throw new IllegalStateException("no snapshot, on purpose");
            }
            code.run(step);
        };
    }

    private static int depth(int left) {
        return left == 0 ? 0 : 1 + depth(left - 1);
    }

    private static int fill(int length) {
        return Arrays.hashCode(new long[length]);
    }

    State open(Path folder, Code code) throws IOException {
        return switch (this) {
            case SQLITE -> {
                InSqlite state = new InSqlite(folder, code);
                yield new State(state, () -> state.query(InSqlite::list));
            }
            case ROCKSDB -> {
                InRocks state = new InRocks(folder, code);
                yield new State(state, () -> state.query(InRocks::list));
            }
            default -> {
                InMemory state = new InMemory(this == MEMORY ? 1 : 0, code);
                yield new State(state, () -> List.copyOf(state.list));
            }
        };
    }

    /** It fails only when the command is applied, since {@code submit} would refuse it. */
    private static Codec<String> commands(Code code) {
        return Codec.text(command -> {
            if (Thread.currentThread().getName().endsWith("-apply")) {
                code.run("decode:" + command);
            }
            return command;
        });
    }

    private static Codec<String> results(Code code) {
        return Codec.of(
                result -> {
                    code.run("encode:" + result);
                    return result.getBytes(UTF_8);
                },
                bytes -> new String(bytes, UTF_8));
    }

    private static String finish(String step, int length, Supplier<GroupContext> group, Code code) {
        String[] parts = step.split("\\|", -1);
        for (int i = 1; i < parts.length; i++) {
            group.get().setTimer(parts[i], Duration.ZERO);
        }
        code.run(step);
        return step + "#" + length;
    }

    private static final class InMemory extends TypedStateMachine<String, String> implements FeedSource {
        private final List<String> list = new ArrayList<>();
        private final int version;
        private final Code code;

        InMemory(int version, Code code) {
            super(commands(code), results(code));
            this.version = version;
            this.code = code;
        }

        @Override
        public int stateMachineVersion() {
            return version;
        }

        @Override
        protected String execute(String command) {
            list.add(command);
            return finish(command, list.size(), this::groupContext, code);
        }

        @Override
        protected void onGroupTimer(String name) {
            execute(name);
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            if (!list.isEmpty()) {
                code.run(":save");
            }
            out.writeInt(list.size());
            for (String entry : list) {
                out.writeUTF(entry);
            }
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            list.clear();
            code.run(":load");
            for (int left = in.readInt(); left > 0; left--) {
                list.add(in.readUTF());
            }
        }
    }

    private static final class InSqlite extends TransactionalStateMachine<String, String, Connection>
            implements FeedSource {
        private final Code code;

        InSqlite(Path folder, Code code) throws IOException {
            super(SqliteStore.open(folder.resolve("list.db")), commands(code), results(code));
            this.code = code;
        }

        static List<String> list(Connection db) throws SQLException {
            List<String> list = new ArrayList<>();
            if (db.getMetaData().getTables(null, null, "letters", null).next()) {
                try (Statement select = db.createStatement();
                        ResultSet rows = select.executeQuery("SELECT letter FROM letters ORDER BY rowid")) {
                    while (rows.next()) {
                        list.add(rows.getString(1));
                    }
                }
            }
            return list;
        }

        @Override
        protected String execute(Connection db, String command) throws SQLException {
            DiskLetters.InSqlite.append(db, command);
            return finish(command, list(db).size(), this::groupContext, code);
        }

        @Override
        protected void onGroupTimer(Connection db, String name) throws SQLException {
            execute(db, name);
        }
    }

    private static final class InRocks extends TransactionalStateMachine<String, String, KeyValues>
            implements FeedSource {
        private static final Bytes KEY = Bytes.utf8("list");

        private final Code code;

        InRocks(Path folder, Code code) throws IOException {
            super(RocksStore.open(folder), commands(code), results(code));
            this.code = code;
        }

        private static String lines(KeyValues data) {
            return data.get(KEY).orElse(Bytes.EMPTY).toUtf8();
        }

        static List<String> list(KeyValues data) {
            return lines(data).lines().toList();
        }

        @Override
        protected String execute(KeyValues data, String command) {
            data.put(KEY, Bytes.utf8(lines(data) + command + "\n"));
            return finish(command, list(data).size(), this::groupContext, code);
        }

        @Override
        protected void onGroupTimer(KeyValues data, String name) {
            execute(data, name);
        }
    }
}
