package io.quorate.api;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The result of inspecting the storage of a stopped node.
 *
 * @param cluster the cluster it belongs to
 * @param node the node it belongs to
 * @param engine the name of the engine that writes it
 * @param incarnation see {@link Storage#incarnation}
 * @param files its files, in the order of their names
 * @param groups the content of each group, in the order of the group numbers
 */
public record StorageReport(
        ClusterId cluster,
        NodeId node,
        String engine,
        UUID incarnation,
        List<FileReport> files,
        List<GroupReport> groups) {

    /**
     * One file of the storage.
     *
     * @param name its name in the directory
     * @param bytes its size
     * @param detail a description of its purpose
     */
    public record FileReport(String name, long bytes, String detail) {}

    /**
     * The log and the snapshot of one group.
     *
     * @param firstLsn the LSN of the oldest record that is not released
     * @param lastLsn the LSN of the newest record; less than {@code firstLsn} if the log is empty
     * @param snapshot its current snapshot
     */
    public record GroupReport(int group, long firstLsn, long lastLsn, Optional<SnapshotInfo> snapshot) {}

    public StorageReport {
        files = List.copyOf(files);
        groups = List.copyOf(groups);
    }

    /** Receives the records of a storage, group by group, in the order of their LSNs. */
    public interface RecordVisitor {
        /** Called first, with the name of the engine that wrote the records and can describe them. */
        void onEngine(String engine);

        /**
         * Receives one record.
         *
         * @param file the file that contains the record
         * @param offset the record's offset in that file
         */
        void onRecord(int group, long lsn, String file, long offset, Bytes record);
    }
}
