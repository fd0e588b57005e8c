package io.quorate.backup.restore;

import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.DamagedObjectException;
import io.quorate.backup.archive.Identities;
import io.quorate.backup.archive.LogName;
import io.quorate.backup.archive.LogObject;
import io.quorate.backup.archive.LoggedCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * An archive with the keys that decrypt it.
 *
 * @param scratch an empty folder for downloads, which only its owner can read
 */
public record ArchiveReader(Archive archive, Identities keys, Path scratch, Listener listener) {

    /** Hears how long work goes on. */
    public interface Listener {
        /** So many more bytes were downloaded, for the state at this position. */
        void onProgress(long bytes, long position);

        /** An object is missing, cut or changed. The work may succeed without it. */
        void onDamage(String sentence);

        /** A log object is intact. */
        default void onRead(LogObject object) {}
    }

    /** Receives the result of reading one log object. */
    public interface LogVisitor {
        void visit(LogObject object) throws IOException;
    }

    /** Reads log objects in this order. The listener hears of the damaged ones. */
    public void readAll(List<LogName> names, LogVisitor visitor) throws IOException {
        try (Prefetch<LogName, LogObject> objects = prefetch(names)) {
            for (int left = names.size(); left > 0; left--) {
                Optional<LogObject> object = next(objects);
                if (object.isPresent()) {
                    visitor.visit(object.get());
                }
            }
        }
    }

    Prefetch<LogName, LogObject> prefetch(List<LogName> names) {
        return new Prefetch<>(names, name -> archive.read(name, keys));
    }

    /** The next object, and its progress; empty if it is damaged. */
    Optional<LogObject> next(Prefetch<LogName, LogObject> objects) throws IOException {
        try {
            LogObject object = objects.next();
            listener.onProgress(
                    object.commands().stream().mapToLong(LoggedCommand::size).sum(),
                    object.name().last());
            listener.onRead(object);
            return Optional.of(object);
        } catch (DamagedObjectException e) {
            listener.onDamage(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }
}
