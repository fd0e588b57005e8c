package io.quorate.backup.archive;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * The snapshots of an archive, as far as they can be judged without a key.
 *
 * @param names all of them, the oldest first
 * @param readable those whose indexes are intact
 * @param complete those of which each part is there too, with its size
 * @param damage what is wrong with the others, as sentences
 * @param parts as {@link Archive#parts}
 */
public record SnapshotSurvey(
        List<SnapshotName> names,
        List<SnapshotIndex> readable,
        List<SnapshotIndex> complete,
        List<String> damage,
        SortedMap<String, Long> parts) {

    public static SnapshotSurvey of(Archive archive) throws IOException {
        // In this order, since an index is uploaded after its parts.
        List<SnapshotName> names = archive.snapshots();
        SortedMap<String, Long> parts = archive.parts();
        List<SnapshotIndex> readable = new ArrayList<>();
        List<SnapshotIndex> complete = new ArrayList<>();
        Set<String> damage = new LinkedHashSet<>();
        for (SnapshotName name : names) {
            try {
                SnapshotIndex index = archive.read(name);
                readable.add(index);
                requireParts(archive, index, parts);
                complete.add(index);
            } catch (DamagedObjectException e) {
                damage.add(e.getMessage());
            }
        }
        return new SnapshotSurvey(names, readable, complete, List.copyOf(damage), parts);
    }

    private static void requireParts(Archive archive, SnapshotIndex index, Map<String, Long> parts)
            throws DamagedObjectException {
        for (SnapshotIndex.Part part : index.parts()) {
            Long size = parts.get(part.path());
            if (size == null || size != part.size()) {
                throw new DamagedObjectException(
                        archive.id().nameOf(part.path()), size == null ? "is missing" : "was cut or changed");
            }
        }
    }

    /** The newest complete snapshot. */
    public Optional<SnapshotIndex> newest() {
        return complete.isEmpty() ? Optional.empty() : Optional.of(complete.get(complete.size() - 1));
    }

    /** Whether all parts of a file are there. */
    public boolean has(SnapshotIndex.File file) {
        return file.parts().stream().allMatch(part -> parts.getOrDefault(part.path(), -1L) == part.size());
    }
}
