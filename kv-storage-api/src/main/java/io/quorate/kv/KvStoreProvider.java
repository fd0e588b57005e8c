package io.quorate.kv;

import io.quorate.api.Provider;
import io.quorate.api.Providers;
import java.util.Optional;

/** Opens stores of one kind. */
public interface KvStoreProvider extends Provider {

    /** Whether its stores are persistent, and so keep their data when the process exits. */
    boolean survivesProcess();

    /**
     * Opens a store, and creates it if there is none.
     *
     * @throws java.io.UncheckedIOException if it cannot be opened; the message names the directory
     * @throws io.quorate.api.ConsensusException with {@link io.quorate.api.ConsensusError.Corrupt} if its files are
     *     damaged
     */
    KvStore open(KvStoreContext context);

    /**
     * As {@link #open}, for one of many stores that share the memory and the file descriptors of the node's
     * {@code first} store, which this provider has opened. Internal.
     *
     * @hidden
     */
    default KvStore openBeside(KvStore first, KvStoreContext context) {
        return open(context);
    }

    /**
     * Opens a store read-only, to check what a node would load at startup. Changes no file. Empty if the directory has
     * no store of this kind.
     *
     * @throws RuntimeException as {@link #open} does
     */
    default Optional<KvStore> openForTrial(KvStoreContext context) {
        return Optional.empty();
    }

    /** All kinds of store that are installed. */
    static Providers<KvStoreProvider> all() {
        return Providers.ofType("store", KvStoreProvider.class);
    }
}
