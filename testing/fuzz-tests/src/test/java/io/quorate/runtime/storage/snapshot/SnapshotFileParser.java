package io.quorate.runtime.storage.snapshot;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.fuzz.Samples;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.storage.wal.LogImage;
import io.quorate.runtime.storage.wal.Redundancy;
import io.quorate.runtime.storage.wal.WalFormat;
import io.quorate.runtime.support.Checksums;
import io.quorate.runtime.support.Fields;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Opens a snapshot's file, and resumes its transfer. An input has three parts: the header, the progress and the state.
 * Its first byte has flags for what is repaired.
 */
public final class SnapshotFileParser {

    private static final int REPAIRS_SEALS = 1;
    private static final int REPAIRS_STATE = 2;
    private static final int SIZE_AT = 24;
    private static final int CHECKSUM_AT = 32;
    private static final String NAME = new SnapshotFormat.FileName(0, 1).toString();

    private SnapshotFileParser() {}

    public static Parser files() {
        CheckpointIndex index = new CheckpointIndex(
                "files",
                List.of(new CheckpointIndex.Copy(2, "a", 3, Samples.VALUE.size(), Checksums.of(Samples.VALUE))));
        return Parser.of(
                        () -> List.of(seed(Samples.VALUE, false), seed(Fields.write(index::writeTo), true)),
                        SnapshotFileParser::read)
                .refusingWith(ConsensusException.class)
                .orWith(IOException.class);
    }

    private static Bytes seed(Bytes state, boolean isCheckpoint) throws IOException {
        SnapshotInfo info = new SnapshotInfo(7, Samples.KEY, state.size(), Checksums.of(state));
        ByteBuffer header = isCheckpoint ? SnapshotFormat.checkpointHeader(0, info) : SnapshotFormat.header(0, info);
        ByteBuffer progress = SnapshotFormat.progress(new SnapshotFormat.Progress(2, Checksums.of(state.slice(0, 2))));
        List<Bytes> parts =
                new ArrayList<>(LogImage.sectorsOf(Bytes.copyOf(header).concat(Bytes.copyOf(progress))));
        parts.add(state);
        return Parts.prefixed(isCheckpoint ? REPAIRS_SEALS | REPAIRS_STATE : REPAIRS_SEALS, Parts.join(parts));
    }

    private static ByteBuffer fileOf(Bytes input) {
        List<Bytes> parts = new ArrayList<>(Parts.split(Parts.body(input)));
        parts.addAll(List.of(Bytes.EMPTY, Bytes.EMPTY));
        Bytes state = parts.get(2);
        ByteBuffer header =
                LogImage.sized(parts.get(0), WalFormat.toSector(parts.get(0).size() + Integer.BYTES));
        if ((Parts.kind(input) & REPAIRS_STATE) != 0) {
            header.putLong(SIZE_AT, state.size()).putInt(CHECKSUM_AT, Checksums.of(state));
        }
        boolean seals = (Parts.kind(input) & REPAIRS_SEALS) != 0;
        return Bytes.copyOf(LogImage.whole(Bytes.copyOf(header), seals))
                .concat(Bytes.copyOf(LogImage.sector(parts.get(1), seals)))
                .concat(state)
                .asByteBuffer();
    }

    private static SnapshotInfo read(Bytes input) throws IOException {
        Disk disk = LogImage.emptyDisk();
        DiskFile file = disk.open(NAME, true);
        file.write(0, fileOf(input));
        disk.open(SnapshotFormat.receptionName(0), true).write(0, fileOf(input));
        disk.open(new CheckpointFiles(disk, 0).name(2), true).write(0, Samples.VALUE.asByteBuffer());
        SnapshotStore store = SnapshotStores.openAll(disk, Redundancy.NONE).get(0);
        SnapshotInfo info = store.current().orElseThrow();
        if (SnapshotFormat.readIndex(file, info).isEmpty()) {
            try (InputStream state = store.open(info)) {
                if (Parser.unrefused(state::readAllBytes).length != info.size()) {
                    throw new AssertionError("the state does not have the size of " + info);
                }
            }
        }
        store.receive(info).close();
        return info;
    }
}
