package io.quorate.backup.archive;

import io.quorate.api.Bytes;
import io.quorate.backup.store.ObjectStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The backups of one group in a store: snapshots, their parts, the log, and digests of the running state. No object but
 * a node's own {@link Heartbeat}s ever changes, so nodes need no lock. Objects with other names are ignored.
 * Thread-safe.
 *
 * <p>The methods that read an object throw a {@link DamagedObjectException} if it is missing, cut or changed.
 */
public record Archive(ObjectStore store, ArchiveId id) {
    /** The size at which a part or a log object ends. It bounds the memory of an upload. */
    public static final int OBJECT_BYTES = 8 << 20;

    /** Room for the largest command after that size. */
    private static final int OBJECT_BYTES_MAX = 64 << 20;

    private static final String DIGESTS = "digests/";
    private static final Pattern DIGEST = Pattern.compile("digests/([0-8]\\d{18})\\.age");

    /** A position as text that sorts like the number. */
    static String digits(long position) {
        return String.format(Locale.ROOT, "%019d", position);
    }

    // ---- snapshots ----

    /** The oldest first. */
    public List<SnapshotName> snapshots() throws IOException {
        return sizesIn(SnapshotName.FOLDER).keySet().stream()
                .flatMap(path -> SnapshotName.parse(path).stream())
                .toList();
    }

    public SnapshotIndex read(SnapshotName name) throws IOException {
        return SnapshotIndex.decode(id, name, get(name.path()));
    }

    public void put(SnapshotIndex index) throws IOException {
        store.put(id.nameOf(index.name().path()), index.encode(id));
    }

    /** The sizes of all parts, by their paths. */
    public SortedMap<String, Long> parts() throws IOException {
        return sizesIn(SnapshotIndex.Part.FOLDER);
    }

    /** Uploads a new part for the snapshot at a position. */
    public SnapshotIndex.Part putPart(long position, Bytes content, Recipients recipients) throws IOException {
        String path = SnapshotIndex.Part.newPath(position);
        byte[] encrypted = recipients.encrypt(content);
        store.put(id.nameOf(path), encrypted);
        return new SnapshotIndex.Part(path, encrypted.length, Sha256.of(encrypted));
    }

    /** @throws IOException that is no damage, if the part is intact but the key is wrong */
    public byte[] read(SnapshotIndex.Part part, Identities keys) throws IOException {
        String object = id.nameOf(part.path());
        byte[] encrypted = get(part.path());
        if (!Sha256.of(encrypted).equals(part.sha256())) {
            throw new DamagedObjectException(object, encrypted.length < part.size() ? "was cut" : "was changed");
        }
        try {
            return keys.decrypt(object, encrypted);
        } catch (DamagedObjectException e) {
            throw new IOException(
                    object + " is encrypted to another key; give the secret key of one of its recipients", e);
        }
    }

    // ---- the log ----

    /**
     * Lists the log objects that end at a position or later, by their ends.
     *
     * @param visitor returns false to end the listing
     */
    public void listLog(long lastMin, Predicate<LogName> visitor) throws IOException {
        store.list(
                id.nameOf(LogName.FOLDER),
                id.nameOf(LogName.prefixOf(lastMin)),
                entry -> LogName.parse(pathOf(entry)).map(visitor::test).orElse(true));
    }

    public LogObject read(LogName name, Identities keys) throws IOException {
        return LogObject.decode(id, name, keys.decrypt(id.nameOf(name.path()), get(name.path())));
    }

    public void put(LogObject object, Recipients recipients) throws IOException {
        store.put(id.nameOf(object.name().path()), recipients.encrypt(object.encode(id)));
    }

    // ---- digests ----

    /** The positions that have a digest. */
    public NavigableSet<Long> digests() throws IOException {
        NavigableSet<Long> positions = new TreeSet<>();
        for (String path : sizesIn(DIGESTS).keySet()) {
            Matcher name = DIGEST.matcher(path);
            if (name.matches()) {
                positions.add(Long.parseLong(name.group(1)));
            }
        }
        return positions;
    }

    public static String digestPath(long position) {
        return DIGESTS + digits(position) + ".age";
    }

    /** The digest, in hexadecimal. */
    public String readDigest(long position, Identities keys) throws IOException {
        String path = digestPath(position);
        return new String(keys.decrypt(id.nameOf(path), get(path)), StandardCharsets.UTF_8);
    }

    public void putDigest(long position, Bytes digest, Recipients recipients) throws IOException {
        store.put(id.nameOf(digestPath(position)), recipients.encrypt(Bytes.utf8(digest.toHex())));
    }

    // ---- all objects ----

    public void delete(List<String> paths) throws IOException {
        if (!paths.isEmpty()) {
            store.delete(paths.stream().map(id::nameOf).toList());
        }
    }

    private byte[] get(String path) throws IOException {
        try {
            return store.get(id.nameOf(path), OBJECT_BYTES_MAX);
        } catch (NoSuchFileException e) {
            throw new DamagedObjectException(id.nameOf(path), "is missing");
        }
    }

    private SortedMap<String, Long> sizesIn(String folder) throws IOException {
        SortedMap<String, Long> sizes = new TreeMap<>();
        store.list(id.nameOf(folder), "", entry -> {
            sizes.put(pathOf(entry), entry.size());
            return true;
        });
        return sizes;
    }

    private String pathOf(ObjectStore.Entry entry) {
        return entry.name().substring(id.nameOf("").length());
    }
}
