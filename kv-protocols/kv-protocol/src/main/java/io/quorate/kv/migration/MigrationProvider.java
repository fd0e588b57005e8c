package io.quorate.kv.migration;

import io.quorate.api.Provider;
import io.quorate.api.Providers;
import java.util.List;
import java.util.Map;

/**
 * Copies the data of a running server of another system into a cluster. Each provider becomes the command
 * {@code quorate migrate NAME}, which has the options for both sides, shows the progress, and prints the result.
 */
public interface MigrationProvider extends Provider {

    /** The flag that accepts a source without keys, which is otherwise taken for a wrong address. */
    String ALLOW_EMPTY = "--allow-empty";

    /** The paragraphs of the command's help that follow the {@link #description}. */
    List<String> details();

    /** The flags that only this command has, such as {@code --replace}, with their descriptions. */
    Map<String, String> flags();

    /** The options of each example in the command's help, such as {@code --from db1:1234}. */
    List<String> examples();

    /**
     * Copies the data. Ctrl-C interrupts the thread, which then has a few seconds to clean up.
     *
     * @throws MigrationException if the source or the target refuses, or does not answer
     * @throws IllegalArgumentException if the source's address or a TLS file cannot be used
     */
    MigrationResult migrate(MigrationSource source, MigrationTarget target) throws InterruptedException;

    static Providers<MigrationProvider> all() {
        return Providers.ofType("migration", MigrationProvider.class);
    }
}
