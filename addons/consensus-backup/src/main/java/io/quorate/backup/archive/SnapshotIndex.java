package io.quorate.backup.archive;

import io.quorate.api.ClusterId;
import io.quorate.api.NodeId;
import io.quorate.runtime.backup.BackupOrigin;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The list of a snapshot's files, and of the encrypted parts of each. It is uploaded last, so it completes the
 * snapshot. It is plain text, since nodes need it to reuse and to delete parts:
 *
 * <pre>
 *   quorate snapshot 1
 *   NAME server|application CLUSTER GROUP ENGINE FORMAT|- LAST-COMMAND [RECIPIENTS]
 *   file NAME ID           for each file, with a URL-encoded name
 *   part NAME SIZE SHA256  for each of its parts, as they are stored
 *   sha256 OF-ALL-ABOVE
 * </pre>
 *
 * @param lastCommand no command lies after this position and within the snapshot
 * @param format as {@link io.quorate.runtime.support.StateFiles#format}
 * @param recipients their {@link Recipients#fingerprint}; empty if the index does not say
 */
public record SnapshotIndex(
        SnapshotName name,
        long lastCommand,
        BackupOrigin origin,
        String engine,
        String format,
        String recipients,
        List<File> files) {
    private static final String FORMAT = "quorate snapshot 1";
    private static final String APPLICATION = "application";
    private static final String STREAM = "-";

    /**
     * A file of the state.
     *
     * @param id equal for two files only if their names, contents and recipients are
     */
    public record File(String name, String id, List<Part> parts) {}

    /** An object with the next bytes of a file. */
    public record Part(String path, long size, String sha256) {
        static final String FOLDER = "parts/";

        /** The position of the snapshot for which a part was uploaded, if it has such a name. */
        public static OptionalLong positionOf(String path) {
            return path.matches("parts/[0-8]\\d{18}-[0-9a-f-]{36}\\.age")
                    ? OptionalLong.of(Long.parseLong(path, FOLDER.length(), FOLDER.length() + 19, 10))
                    : OptionalLong.empty();
        }

        static String newPath(long position) {
            return FOLDER + Archive.digits(position) + "-" + UUID.randomUUID() + ".age";
        }
    }

    public List<Part> parts() {
        return files.stream().flatMap(file -> file.parts().stream()).toList();
    }

    /** The size of all its parts, also those that it shares with other snapshots. */
    public long bytes() {
        return parts().stream().mapToLong(Part::size).sum();
    }

    byte[] encode(ArchiveId archive) {
        StringBuilder text = new StringBuilder(FORMAT + "\n");
        String kind = origin.isApplication() ? APPLICATION : "server";
        addLine(
                text,
                archive.nameOf(name.path()),
                kind,
                origin.cluster(),
                origin.group(),
                engine,
                format.isEmpty() ? STREAM : format,
                recipients.isEmpty() ? String.valueOf(lastCommand) : lastCommand + " " + recipients);
        for (File file : files) {
            addLine(text, "file", URLEncoder.encode(file.name(), StandardCharsets.UTF_8), file.id());
            file.parts().forEach(part -> addLine(text, "part", part.path(), part.size(), part.sha256()));
        }
        return (text + trailerOf(text.toString())).getBytes(StandardCharsets.UTF_8);
    }

    private static void addLine(StringBuilder text, Object... fields) {
        text.append(Stream.of(fields).map(String::valueOf).collect(Collectors.joining(" ", "", "\n")));
    }

    private static String trailerOf(String body) {
        return "sha256 " + Sha256.of(body.getBytes(StandardCharsets.UTF_8)) + "\n";
    }

    static SnapshotIndex decode(ArchiveId archive, SnapshotName name, byte[] bytes) throws DamagedObjectException {
        String object = archive.nameOf(name.path());
        String text = new String(bytes, StandardCharsets.UTF_8);
        String body = text.substring(0, text.lastIndexOf("\nsha256 ") + 1);
        if (!text.equals(body + trailerOf(body))) {
            throw new DamagedObjectException(object, "was cut or changed");
        }
        if (!body.startsWith(FORMAT + "\n" + object + " ")) {
            throw new DamagedObjectException(
                    object, "has the content of another object, or needs a newer version of Quorate");
        }
        try {
            return parse(
                    name, body.lines().skip(1).map(line -> line.split(" ", -1)).toList());
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new DamagedObjectException(object, "is malformed");
        }
    }

    private static SnapshotIndex parse(SnapshotName name, List<String[]> lines) {
        List<File> files = new ArrayList<>();
        for (String[] line : lines.subList(1, lines.size())) {
            if (line[0].equals("file")) {
                files.add(new File(URLDecoder.decode(line[1], StandardCharsets.UTF_8), line[2], new ArrayList<>()));
            } else if (line[0].equals("part") && Part.positionOf(line[1]).isPresent()) {
                files.get(files.size() - 1).parts().add(new Part(line[1], Long.parseLong(line[2]), line[3]));
            } else {
                throw new IllegalArgumentException("an unknown line");
            }
        }
        String[] head = lines.get(0);
        boolean isStream = head[5].equals(STREAM);
        if (isStream && files.size() != 1) {
            throw new IllegalArgumentException("a stream is one file");
        }
        BackupOrigin origin = new BackupOrigin(
                new ClusterId(head[2]), NodeId.of(name.node()), head[1].equals(APPLICATION), Integer.parseInt(head[3]));
        return new SnapshotIndex(
                name,
                Long.parseLong(head[6]),
                origin,
                head[4],
                isStream ? "" : head[5],
                head.length > 7 ? head[7] : "",
                files);
    }
}
