package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvError;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvSnapshotFormat;
import io.quorate.kv.KvStore;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * The state with which a new cluster begins from a backup: its data, without its sessions and its history of versions.
 *
 * <p>That state is <i>suspended</i>: it refuses all commands until the leader {@linkplain #resume resumes} it, which
 * raises the versions above all that a client may have seen. The state itself depends on the backup alone, so nodes can
 * be restored on different machines at different times. Earlier releases cannot open it, so every replica that has it
 * can apply that command.
 */
public final class RestoredState {

    /** The refusal of a command by a suspended state. The command has no effect. */
    public static final KvError SUSPENDED =
            new KvError.Invalid("the state is restored from a backup, and not resumed yet");

    /** The form of a program call lets the command carry a time, but clients cannot call it. */
    static final ProgramId RESUME = new ProgramId(Programs.RESERVED_NAME, 3);

    private static final List<Bytes> LEFT_OUT =
            List.of(Layout.HISTORY, Layout.BEFORE, Layout.SESSIONS, Layout.OUTCOMES);

    private RestoredState() {}

    /**
     * Writes the suspended state of a backup. Both are in the {@link KvSnapshotFormat}.
     *
     * @throws IOException if the backup is damaged, or is not of this position
     * @throws IllegalStateException if a newer release has written it
     */
    public static void write(long position, InputStream backup, OutputStream out) throws IOException {
        write(position, backup, (family, value) -> value, out);
    }

    /**
     * Internal: also passes each value, with the name of its column family, through {@code edit}.
     *
     * @hidden
     */
    public static void write(long position, InputStream backup, BiFunction<String, Bytes, Bytes> edit, OutputStream out)
            throws IOException {
        KvSnapshotFormat.write(new Contents(position, backup, edit), out);
    }

    /**
     * Internal: the version of the last call of each program in a backup, by the program's name.
     *
     * @hidden
     */
    public static Map<String, Integer> programs(long position, InputStream backup) throws IOException {
        ProgramSearch search = new ProgramSearch();
        KvSnapshotFormat.read(position, backup, search);
        return search.found;
    }

    /**
     * Internal: the column family of a program's plain table.
     *
     * @hidden
     */
    public static String plainFamily(String program, String table) {
        return StoredTable.plainFamily(program, table);
    }

    /**
     * Writes a suspended state without data, for a group that takes the place of an earlier one. Internal.
     *
     * @hidden
     */
    public static void writeEmpty(long position, OutputStream out) throws IOException {
        KvSnapshotFormat.write(new Empty(position), out);
    }

    /**
     * The command that resumes a suspended state. It changes nothing in any other.
     *
     * @param nowMillis the Unix time by the nodes' clocks. The group's time would not do: it never goes back, so after
     *     a backup with wrong clocks it would be the same at each restore
     */
    public static KvCommand.Run resume(long nowMillis, KvLimits limits) {
        return new KvCommand.Run(RESUME, List.of(Layout.number(nowMillis)), limits, List.of());
    }

    /** The time in a {@link #resume} command; empty for any other action. */
    static OptionalLong resumeMillis(KvCommand.Action action) {
        return action instanceof KvCommand.Run run
                        && run.program().equals(RESUME)
                        && run.arguments().size() == 1
                        && run.arguments().get(0).size() == Long.BYTES
                ? OptionalLong.of(Layout.number(run.arguments().get(0), 0))
                : OptionalLong.empty();
    }

    private record Empty(long position) implements KvContents {
        @Override
        public void forEach(Visitor visitor) throws IOException {
            Suspender suspender = new Suspender(position, visitor);
            suspender.columnFamily(KvStore.DEFAULT_COLUMN_FAMILY);
            suspender.addMissingMeta();
        }
    }

    private record Contents(long position, InputStream backup, BiFunction<String, Bytes, Bytes> edit)
            implements KvContents {
        @Override
        public void forEach(Visitor visitor) throws IOException {
            Suspender suspender = new Suspender(position, visitor);
            KvSnapshotFormat.read(position, backup, new Editor(edit, suspender));
            suspender.addMissingMeta();
        }
    }

    private static final class ProgramSearch implements KvContents.Visitor {
        private final Map<String, Integer> found = new TreeMap<>();
        private boolean inState;

        @Override
        public void columnFamily(String name) {
            inState = name.equals(Layout.FAMILY);
        }

        @Override
        public void entry(Bytes key, Bytes value) {
            if (inState && key.startsWith(Layout.PROGRAMS)) {
                String name = key.toUtf8().substring(Layout.PROGRAMS.size());
                if (!Programs.isReserved(name)) {
                    found.put(name, ProgramUse.decode(name, value).program().version());
                }
            }
        }
    }

    private static final class Editor implements KvContents.Visitor {
        private final BiFunction<String, Bytes, Bytes> edit;
        private final KvContents.Visitor target;
        private String family = "";

        Editor(BiFunction<String, Bytes, Bytes> edit, KvContents.Visitor target) {
            this.edit = edit;
            this.target = target;
        }

        @Override
        public void columnFamily(String name) throws IOException {
            family = name;
            target.columnFamily(name);
        }

        @Override
        public void entry(Bytes key, Bytes value) throws IOException {
            target.entry(key, edit.apply(family, value));
        }
    }

    /** Passes on the data, and rewrites the hidden column family. */
    private static final class Suspender implements KvContents.Visitor {
        private final long position;
        private final KvContents.Visitor target;
        private boolean inState;
        private boolean hasMeta;

        Suspender(long position, KvContents.Visitor target) {
            this.position = position;
            this.target = target;
        }

        @Override
        public void columnFamily(String name) throws IOException {
            if (name.compareTo(Layout.FAMILY) > 0) {
                addMissingMeta();
            }
            inState = name.equals(Layout.FAMILY);
            target.columnFamily(name);
        }

        @Override
        public void entry(Bytes key, Bytes value) throws IOException {
            if (inState && key.equals(Layout.META)) {
                addMeta(Meta.decode(value));
            } else if (!inState || LEFT_OUT.stream().noneMatch(key::startsWith)) {
                target.entry(key, value);
            }
        }

        /** A state to which no command was applied has no hidden column family. */
        void addMissingMeta() throws IOException {
            if (!hasMeta) {
                target.columnFamily(Layout.FAMILY);
                addMeta(Meta.NEW);
            }
        }

        private void addMeta(Meta saved) throws IOException {
            hasMeta = true;
            Meta suspended = new Meta(
                    saved.numbering().versionAt(position),
                    saved.nowMillis(),
                    saved.hasPrograms(),
                    saved.isUpgraded(),
                    saved.numbering().suspended());
            target.entry(Layout.META, suspended.encode());
        }
    }
}
