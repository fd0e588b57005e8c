package io.quorate.backup.archive;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.Decision;
import io.quorate.api.NodeId;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Samples;
import io.quorate.runtime.backup.BackupOrigin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/** The objects of scheduled backups, before their encryption. */
public final class ObjectParsers {
    private static final ArchiveId ID = new ArchiveId("c", "h");
    private static final SnapshotName SNAPSHOT = new SnapshotName(7, 9, 1);
    private static final List<LoggedCommand> COMMANDS = List.of(
            new LoggedCommand(new Decision(8, 1, Samples.KEY), 5),
            new LoggedCommand(new Decision(10, 1, Samples.VALUE), 6));
    private static final LogName LOG = LogName.of(7, COMMANDS, false);

    private ObjectParsers() {}

    /** The checksum is appended to the input. */
    public static Parser indexes() {
        SnapshotIndex.Part part =
                new SnapshotIndex.Part("parts/0000000000000000007-" + new UUID(1, 2) + ".age", 3, "00");
        String text = new String(
                new SnapshotIndex(
                                SNAPSHOT,
                                6,
                                BackupOrigin.ofServer(new ClusterId("c"), NodeId.of(1)),
                                "raft",
                                "files",
                                "0123456789abcdef",
                                List.of(new SnapshotIndex.File("a b", "id", List.of(part))))
                        .encode(ID),
                StandardCharsets.UTF_8);
        return Parser.of(
                        () -> List.of(Bytes.utf8(text.substring(0, text.lastIndexOf("sha256")))),
                        ObjectParsers::readIndex)
                .refusingWith(DamagedObjectException.class);
    }

    private static SnapshotIndex readIndex(Bytes body) throws IOException {
        Bytes trailer = Bytes.utf8("sha256 " + Sha256.of(body.toByteArray()) + "\n");
        return SnapshotIndex.decode(ID, SNAPSHOT, body.concat(trailer).toByteArray());
    }

    public static Parser logObjects() {
        return Parser.of(
                        () -> List.of(Parser.unrefused(() -> new LogObject(LOG, LOG.path(), COMMANDS).encode(ID))),
                        input -> LogObject.decode(ID, LOG, input.toByteArray()))
                .refusingWith(DamagedObjectException.class);
    }

    public static Parser names() {
        return Parser.of(
                () -> List.of(Bytes.utf8(LOG.path()), Bytes.utf8(SNAPSHOT.path())),
                input -> List.of(
                        LogName.parse(input.toUtf8()),
                        SnapshotName.parse(input.toUtf8()),
                        SnapshotIndex.Part.positionOf(input.toUtf8())));
    }
}
