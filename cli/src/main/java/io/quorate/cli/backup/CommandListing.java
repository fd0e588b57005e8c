package io.quorate.cli.backup;

import io.quorate.api.Bytes;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.LogName;
import io.quorate.backup.archive.LoggedCommand;
import io.quorate.backup.restore.ArchiveReader;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.program.Programs;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.session.SubmittedCommands;
import io.quorate.server.backup.DestructiveCommands;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the commands between two points of an archive.
 *
 * @param listsAll whether to list every command, and not only the destructive ones
 */
public record CommandListing(RestorePoint since, RestorePoint until, boolean listsAll, boolean isApplication) {
    private static final int LINES_MAX = 100_000;

    /** A command, or one request in it. The text is safe to print. */
    public record Line(long position, long timeMillis, String text) {}

    /** The objects that may have such commands. Their names tell. */
    public List<LogName> objectsIn(Archive archive) throws IOException {
        List<LogName> names = new ArrayList<>();
        archive.listLog(0, name -> {
            if (!since.includes(name.last(), name.timeMillis()) && (listsAll || name.isDestructive())) {
                names.add(name);
            }
            return until.includes(name.last(), name.timeMillis());
        });
        return names;
    }

    /** The lines, in order; each once, although objects may overlap. */
    public List<Line> read(ArchiveReader reader, List<LogName> objects) throws IOException {
        DestructiveCommands destructive = new DestructiveCommands(Programs.onClassPath());
        SortedMap<Long, List<Line>> lines = new TreeMap<>();
        reader.readAll(objects, object -> {
            for (LoggedCommand command : object.commands()) {
                List<Line> own = linesOf(command, destructive);
                if (!own.isEmpty()) {
                    lines.putIfAbsent(command.position(), own);
                }
            }
            if (lines.size() > LINES_MAX) {
                throw new UsageException(
                        "there are more than " + LINES_MAX + " commands; choose some by --since and --until");
            }
        });
        return lines.values().stream().flatMap(List::stream).toList();
    }

    private List<Line> linesOf(LoggedCommand command, DestructiveCommands destructive) {
        long position = command.position();
        long millis = command.timeMillis();
        if (since.includes(position, millis) || !until.includes(position, millis)) {
            return List.of();
        }
        Bytes bytes = command.decision().command();
        List<String> texts = isApplication
                ? SubmittedCommands.contentOf(bytes).map(Grants::text).stream().toList()
                : destructive.in(bytes);
        if (texts.isEmpty() && listsAll && !isApplication) {
            texts = List.of(Amount.of(bytes.size(), "bytes"));
        }
        return texts.stream().map(text -> new Line(position, millis, text)).toList();
    }
}
