package io.quorate.testkit.submit;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.ConsensusException;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.internal.DurableFiles;
import io.quorate.runtime.session.StandaloneState;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens the state machines of the old and the new class for one world, and closes those that are left. */
final class Releases implements AutoCloseable {

    enum Code {
        OLD("the old code"),
        NEW("the new code");

        private final String shown;

        Code(String shown) {
            this.shown = shown;
        }

        @Override
        public String toString() {
            return shown;
        }
    }

    /** An open state machine. */
    final class Opened implements AutoCloseable {
        final Code code;
        final AbstractTypedStateMachine<?, ?> machine;
        private final Supplier<?> view;
        private final Path folder;
        private @Nullable StandaloneState standalone;

        private Opened(Code code, AbstractTypedStateMachine<?, ?> machine, Supplier<?> view, Path folder) {
            this.code = code;
            this.machine = machine;
            this.view = view;
            this.folder = folder;
        }

        /** The state machine as it runs outside of a replica. */
        StandaloneState standalone() {
            if (standalone == null) {
                try {
                    standalone = new StandaloneState(machine);
                } catch (ConsensusException e) {
                    throw new UpgradeFault(code + " cannot start", "Correct the versions that it declares", e);
                }
            }
            return standalone;
        }

        StateFields fields() {
            return StateFields.of(view.get());
        }

        /** How many migrations wait to run. Those of a state machine without a version never do. */
        int pendingMigrations() {
            return machine instanceof TransactionalStateMachine<?, ?, ?> stored && stored.stateMachineVersion() > 0
                    ? stored.storeUpgrades().pending().size()
                    : 0;
        }

        @Override
        public void close() {
            if (open.remove(this)) {
                machine.close();
            }
        }
    }

    private final Upgrade<?, ?> upgrade;
    private final List<Opened> open = new ArrayList<>();
    private final List<Path> folders = new ArrayList<>();

    Releases(Upgrade<?, ?> upgrade) {
        this.upgrade = upgrade;
    }

    /** Opens a state machine that has had no command. On disk, the new code gets what the old code begins with. */
    Opened open(Code code) {
        if (code == Code.OLD) {
            return open(code, upgrade.older(), newFolder());
        }
        return upgrade.isOnDisk() ? takeOver(open(Code.OLD)) : open(code, upgrade.newer(), newFolder());
    }

    /** Closes a state machine on disk, and opens its folder with the new code. */
    Opened takeOver(Opened old) {
        long position = old.machine.lastApplied();
        old.close();
        Opened next = open(Code.NEW, upgrade.newer(), old.folder);
        if (next.machine.lastApplied() != position) {
            throw new UpgradeFault(
                    "the new code does not find the database that the old code has left in its folder",
                    "Let both open the same file");
        }
        return next;
    }

    private <S extends AbstractTypedStateMachine<?, ?>> Opened open(
            Code code, Upgrade.Release<S> release, Path folder) {
        S machine;
        try {
            machine = release.opener().open(folder);
        } catch (Exception e) {
            throw code == Code.NEW && upgrade.isOnDisk()
                    ? new UpgradeFault(
                            "the new code cannot open the database that the old code has left",
                            "Leave old migrations as they are, and create initial data only when the old code is opened",
                            e)
                    : new IllegalStateException(code + " cannot be opened: " + e, e);
        }
        Opened opened = new Opened(code, machine, () -> release.view().apply(machine), folder);
        open.add(opened);
        return opened;
    }

    private Path newFolder() {
        if (!upgrade.isOnDisk()) {
            return Path.of("");
        }
        try {
            folders.add(Files.createTempDirectory("quorate-check-"));
            return folders.getLast();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        List<AutoCloseable> parts = new ArrayList<>(open);
        for (Path folder : folders) {
            parts.add(() -> DurableFiles.deleteTree(folder));
        }
        OpenParts.closeAll(parts);
    }
}
