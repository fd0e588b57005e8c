package io.quorate.testkit.submit;

import io.quorate.api.Bytes;
import io.quorate.api.CanonicalState;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.TransactionalStore;
import io.quorate.testkit.submit.Releases.Code;
import io.quorate.testkit.submit.Releases.Opened;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares the states that the old and the new code have reached with the same log.
 *
 * <p>Two classes in memory may differ in their fields, and in the form of their snapshots. So each class loads the
 * other's snapshot, and that copy must equal the state machine of its own class, field by field. Stores on disk have a
 * canonical form, which must be equal.
 */
final class UpgradeStates {

    /** What a store holds, and for each of its tables, if it has any, a text that is equal for equal rows. */
    private record Data(Bytes form, Map<String, String> tables) {}

    private record Snapshot(Code writer, long position, Bytes bytes) {}

    private final Releases releases;
    private final Versions versions;

    UpgradeStates(Releases releases, Versions versions) {
        this.releases = releases;
        this.versions = versions;
    }

    /** @param cause the last thing that both have applied */
    void compareInMemory(Opened older, Opened newer, String cause) {
        StateFields oldState = older.fields();
        StateFields newState = newer.fields();
        StateFields upgraded = load(Code.NEW, save(older, cause), cause);
        Optional<String> field = newState.fieldThatDiffersIn(upgraded);
        if (field.isPresent() && newState.hasSame(field.get(), oldState)) {
            throw misread(
                    Code.NEW, Code.OLD, cause, newState.differenceTo(upgraded).orElseThrow());
        }
        if (field.isPresent()) {
            throw new UpgradeFault(
                    "after %s, the new code has another state than the old code: %s"
                            .formatted(cause, upgraded.differenceTo(newState).orElseThrow()),
                    versions.remedyForChange()
                            + ". If nothing has changed, let load restore the field from the old snapshot");
        }

        Snapshot ofNew = save(newer, cause);
        if (versions.canOldCodeLoadNewSnapshots()) {
            Optional<String> difference = oldState.differenceTo(load(Code.OLD, ofNew, cause));
            if (difference.isPresent()) {
                throw misread(Code.OLD, Code.NEW, cause, difference.get());
            }
        }
        requireRestored(newState, ofNew, cause);
        compareCanonicalForms(older, newer, cause);
    }

    /** Replicas compare these forms only within one version. */
    private void compareCanonicalForms(Opened older, Opened newer, String cause) {
        if (!versions.hasRisen()
                && older.machine instanceof CanonicalState oldState
                && newer.machine instanceof CanonicalState newState
                && !formOf(oldState).equals(formOf(newState))) {
            throw new UpgradeFault(
                    "after %s, writeCanonical writes other bytes in the new code than in the old code, so replicas would stop as diverged"
                            .formatted(cause),
                    "Raise stateMachineVersion() to " + versions.next());
        }
    }

    private static Bytes formOf(CanonicalState state) {
        ByteArrayOutputStream form = new ByteArrayOutputStream();
        try {
            CanonicalState.write(state, form);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Bytes.wrap(form.toByteArray());
    }

    /** Checks that the new code gets its state in memory back from its own snapshot. */
    void checkSnapshot(Opened newer, String cause) {
        requireRestored(newer.fields(), save(newer, cause), cause);
    }

    private void requireRestored(StateFields state, Snapshot own, String cause) {
        Optional<String> difference = state.differenceTo(load(Code.NEW, own, cause));
        if (difference.isPresent()) {
            throw misread(Code.NEW, Code.NEW, cause, difference.get());
        }
    }

    /** Opens the new code on a database with the state of {@code older}. */
    Opened upgradedCopyOnDisk(Opened older) {
        String cause = "the last command before the upgrade";
        Opened copy = releases.open(Code.OLD);
        restore(copy, save(older, cause), cause);
        return releases.takeOver(copy);
    }

    private static Snapshot save(Opened writer, String cause) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StateSnapshot snapshot = writer.standalone().withSessions().prepareSnapshot()) {
            snapshot.writeTo(out);
            return new Snapshot(writer.code, snapshot.position(), Bytes.wrap(out.toByteArray()));
        } catch (IOException | RuntimeException e) {
            throw new UpgradeFault(
                    "after " + cause + ", " + writer.code + " cannot write a snapshot",
                    "Let save write every state that commands can reach",
                    e);
        }
    }

    private StateFields load(Code reader, Snapshot snapshot, String cause) {
        try (Opened copy = releases.open(reader)) {
            restore(copy, snapshot, cause);
            return copy.fields();
        }
    }

    private void restore(Opened reader, Snapshot snapshot, String cause) {
        try {
            reader.standalone()
                    .withSessions()
                    .restore(snapshot.position, new ByteArrayInputStream(snapshot.bytes.toByteArray()));
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            // Code that misreads a length may ask for an array of any size.
            throw new UpgradeFault(
                    "after %s, %s cannot load %s"
                            .formatted(cause, reader.code, snapshotOf(snapshot.writer, reader.code)),
                    remedyForSnapshot(reader.code, snapshot.writer),
                    e);
        }
    }

    private UpgradeFault misread(Code reader, Code writer, String cause, String difference) {
        return new UpgradeFault(
                "after %s, %s misreads %s: %s".formatted(cause, reader, snapshotOf(writer, reader), difference),
                remedyForSnapshot(reader, writer));
    }

    private static String snapshotOf(Code writer, Code reader) {
        return writer == reader ? "its own snapshot" : "the snapshot of " + writer;
    }

    private String remedyForSnapshot(Code reader, Code writer) {
        if (reader == writer) {
            return "Let save write every field, and load read them under the same conditions";
        }
        return versions.remedy(
                "mark a new component of a SnapshotCodec's state with @Since(%1$d), and leave it unset until that version is in use. If you write snapshots by hand, let save and load use the new form only if groupContext().versionInUse() >= %1$d. Or give up the rollback: return %1$d from oldestSnapshotReader(), and let load choose by groupContext().snapshotVersion()"
                        .formatted(versions.next()));
    }

    /** How the data of the new code differ from those of the old code; empty if they are equal. */
    static Optional<String> differenceOnDisk(Opened older, Opened newer) {
        Data ofOld = dataOf(older);
        Data ofNew = dataOf(newer);
        if (ofOld.form.equals(ofNew.form)) {
            return Optional.empty();
        }
        Set<String> tables = new TreeSet<>(ofOld.tables.keySet());
        tables.addAll(ofNew.tables.keySet());
        tables.removeIf(name -> Objects.equals(ofOld.tables.get(name), ofNew.tables.get(name)));
        return Optional.of(
                "the new code has other data than the old code" + (tables.isEmpty() ? "" : " in the tables " + tables));
    }

    private static Data dataOf(Opened opened) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StateSnapshot form = ((TransactionalStateMachine<?, ?, ?>) opened.machine).prepareCanonicalForm()) {
            form.writeTo(out);
            return new Data(
                    Bytes.wrap(out.toByteArray()),
                    form instanceof TransactionalStore.Tables tables ? tables.checksums() : Map.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
