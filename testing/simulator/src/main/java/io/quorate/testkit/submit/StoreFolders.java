package io.quorate.testkit.submit;

import io.quorate.api.internal.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Opens each state machine in a temporary folder of its own. Thread-safe. */
final class StoreFolders<S> implements Supplier<S>, AutoCloseable {

    private final StateMachineCheck.Opener<S> opener;

    /** By thread, since each world runs on one, and a test may run several worlds at once. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<List<Path>> folders = ThreadLocal.withInitial(ArrayList::new);

    StoreFolders(StateMachineCheck.Opener<S> opener) {
        this.opener = opener;
    }

    @Override
    public S get() {
        try {
            Path folder = Files.createTempDirectory("quorate-check-");
            folders.get().add(folder);
            return opener.open(folder);
        } catch (Exception e) {
            throw new IllegalStateException("the state machine cannot be opened: " + e, e);
        }
    }

    /** Deletes the folders that this thread has asked for. Their state machines are closed. */
    @Override
    public void close() throws IOException {
        for (Path folder : folders.get()) {
            DurableFiles.deleteTree(folder);
        }
        folders.remove();
    }
}
