package io.quorate.server.namespace;

import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceRestore;
import io.quorate.api.Bytes;
import io.quorate.api.internal.DurableFiles;
import io.quorate.api.internal.PrivateFiles;
import io.quorate.kv.state.RestoredState;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.node.NestedNode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.placement.BackupUploads;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The backups with which this node is to found namespaces, each in a file {@code GROUP.backup}. A client uploads it, or
 * a restore of the cluster has put it there. Thread-safe.
 *
 * <p>Invariant: the file is durable before the group is stored, and is deleted once the group's log has the state and
 * its folder exists. So a group that has both has never run, and must be founded again.
 */
public final class UploadedBackups {
    public static final String SUFFIX = ".backup";

    private final NestedNode node;
    private final NodeConfig config;

    /** The groups that have a file. */
    private final Set<Integer> groups = ConcurrentHashMap.newKeySet();

    UploadedBackups(NestedNode node, NodeConfig config) throws IOException {
        this.node = node;
        this.config = config;
        groups.addAll(ReplicaFolder.groups(config, SUFFIX));
    }

    /** Does not block. */
    boolean has(int group) {
        return groups.contains(group);
    }

    private Path fileOf(int group) {
        return ReplicaFolder.parentOf(config).resolve(group + SUFFIX);
    }

    private long sizeOf(int group) throws IOException {
        return Files.exists(fileOf(group)) ? Files.size(fileOf(group)) : 0;
    }

    /** See {@link BackupUploads.Founder#append}. */
    synchronized long append(Namespace namespace, long offset, ByteString data) throws IOException {
        int group = namespace.getGroup();
        long size = namespace.getRestore().getSize();
        if (node.stores(group) && !has(group)) {
            return size;
        }
        long received = sizeOf(group);
        if (offset != received || data.isEmpty() || data.size() > size - received) {
            return received;
        }
        requireSpace(size, received);
        if (!Files.exists(fileOf(group))) {
            PrivateFiles.createFile(fileOf(group));
        }
        groups.add(group);
        Files.write(fileOf(group), data.toByteArray(), StandardOpenOption.APPEND);
        return received + data.size();
    }

    /** The file is copied into a snapshot, and that into the store. */
    private void requireSpace(long size, long received) {
        if (node.storage().spareBytes() - size < size - received) {
            throw new IllegalArgumentException("node "
                    + config.self()
                    + " lacks the disk space for two copies of the backup, of "
                    + size
                    + " bytes each");
        }
    }

    /**
     * Stores a namespace's group with the state of its backup.
     *
     * @param progress is called now and then, and may throw to end the work
     * @throws IllegalStateException if the backup is not complete
     */
    void found(Namespace namespace, Runnable progress) throws IOException {
        int group = namespace.getGroup();
        BackupFile backup = verified(namespace, progress);
        long position = backup.info().position();
        node.found(group, namespace.getEngine(), namespace.getSettingsMap());
        node.beginWith(group, position, out -> {
            try (InputStream state = backup.state(done -> progress.run())) {
                RestoredState.write(position, state, out);
            }
        });
    }

    private BackupFile verified(Namespace namespace, Runnable progress) throws IOException {
        int group = namespace.getGroup();
        NamespaceRestore wanted = namespace.getRestore();
        long received = sizeOf(group);
        if (received < wanted.getSize()) {
            throw new IllegalStateException(
                    "it has %s of the %s bytes of its backup; if 'quorate namespace create' has ended, repeat it, or delete the namespace"
                            .formatted(received, wanted.getSize()));
        }
        try (FileChannel file = FileChannel.open(fileOf(group), StandardOpenOption.WRITE)) {
            file.force(true);
            DurableFiles.syncDirectory(ReplicaFolder.parentOf(config));
            BackupFile backup =
                    BackupFile.open(fileOf(group), done -> progress.run()).requireKind(false);
            if (!backup.hash().equals(Bytes.wrap(wanted.getSha256().toByteArray()))) {
                throw new IOException(fileOf(group) + " is another backup than the namespace's");
            }
            return backup;
        } catch (IOException e) {
            delete(group);
            throw e;
        }
    }

    /** The group must be complete, or not stored. */
    synchronized void delete(int group) throws IOException {
        if (has(group)) {
            DurableFiles.delete(fileOf(group));
            groups.remove(group);
        }
    }
}
