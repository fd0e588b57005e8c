package io.quorate.api;

import java.nio.file.Path;

/** Opens storages of one kind. */
public interface StorageProvider extends Provider {

    /** Whether synced data survives the exit of the process. */
    boolean survivesProcess();

    /**
     * Opens the storage of a node, and creates it if there is none.
     *
     * @throws ConsensusException with {@link ConsensusError.Mismatch} if it belongs to another cluster, node, engine or
     *     format, {@link ConsensusError.Corrupt} or {@link ConsensusError.StorageFailed}; nothing has been changed then
     */
    Storage open(StorageContext context);

    /**
     * Opens the storage of a node as {@link #open} does, but changes none of its files: everything that is written to
     * it is lost when it is closed. No other process may have it open.
     *
     * @throws ConsensusException as {@link #open} does; with {@link ConsensusError.Invalid} if there is no such
     *     storage, it is in use, or this kind of storage keeps no data
     */
    default Storage openForTrial(StorageContext context) {
        throw new ConsensusError.Invalid("storage '" + name() + "' keeps no files for a trial run").asException();
    }

    /**
     * Removes all data of a node. Nothing may have it open.
     *
     * @throws ConsensusException with {@link ConsensusError.StorageFailed}
     */
    void destroy(StorageContext context);

    /**
     * Reads and checks all data in a directory, of any node, and changes nothing. Nothing may have it open.
     *
     * @param visitor receives every valid record
     * @throws ConsensusException with {@link ConsensusError.Corrupt} that names the first damage,
     *     {@link ConsensusError.Mismatch} if it has another format, {@link ConsensusError.Invalid} if there is no such
     *     storage or it is in use, {@link ConsensusError.StorageFailed} if it cannot be read
     */
    default StorageReport inspect(Path directory, StorageReport.RecordVisitor visitor) {
        throw new ConsensusError.Invalid("storage '" + name() + "' keeps no files to inspect").asException();
    }
}
