package io.quorate.runtime.storage;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.LogFormat;
import io.quorate.api.LogListener;
import io.quorate.api.Provider;
import io.quorate.api.ReplicaLog;
import io.quorate.api.Setting;
import io.quorate.api.Settings;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.fuzz.Samples;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.storage.wal.Identity;
import io.quorate.runtime.storage.wal.LogImage;
import io.quorate.runtime.storage.wal.Manifest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Opens a {@link LogImage} as a node does at its start, and as a repair does. */
public final class WalParser {

    private static final List<Integer> GROUPS = List.of(0, 1);
    private static final Settings SETTINGS = Settings.defaults(new SmallSegments());
    private static final LogFormats FORMATS = (owner, notes) -> new TreeMap<>(Map.of(0, new Verbatim()));
    private static final LogListener IGNORED = new LogListener() {
        @Override
        public void durable(long lsn) {}

        @Override
        public void failed(ConsensusError error) {}
    };

    private WalParser() {}

    public static Parser storages() {
        return Parser.of(
                        () -> List.of(
                                seed("raft", 1, 1),
                                seed("raft", 3, 1),
                                seed("raft", 5, 5),
                                seed(SharedStorage.OWNER, 2, 2),
                                withRawOutlines(seed("raft", 1, 1))),
                        WalParser::read)
                .refusingWith(ConsensusException.class)
                .orWith(IOException.class)
                .withDamagedMax(2_500);
    }

    private static Bytes seed(String engine, int batches, long firstKept) throws IOException {
        Disk disk = LogImage.emptyDisk();
        Queue<Runnable> lane = new ArrayDeque<>();
        try (Storage storage = open(disk, new Identity(Samples.CLUSTER, Samples.SELF, engine, Samples.ID), lane::add)) {
            storage.putNote(0, Samples.VALUE);
            List<ReplicaLog> logs = GROUPS.stream()
                    .map(group -> storage.openLog(group, IGNORED))
                    .toList();
            logs.forEach(log -> log.replay((lsn, record) -> {}));
            for (int i = 0; i < batches; i++) {
                logs.forEach(log -> log.append(List.of(Samples.VALUE)));
                runAll(lane);
            }
            logs.forEach(log -> log.release(firstKept));
            runAll(lane);
        }
        return Parts.join(LogImage.partsOf(disk));
    }

    /** The size of an outline's entry is repaired with its checksum, so only these damage it. */
    private static Bytes withRawOutlines(Bytes image) {
        return Parts.join(Parts.split(image).stream()
                .map(part -> Parts.kind(part) == 'o' ? Parts.prefixed('O', Parts.body(part)) : part)
                .toList());
    }

    private static void runAll(Queue<Runnable> lane) {
        while (!lane.isEmpty()) {
            lane.remove().run();
        }
    }

    private static List<Bytes> read(Bytes input) throws IOException {
        Disk disk = LogImage.diskOf(input);
        Identity owner = Manifest.readAny(disk).identity();
        survey(disk, owner);
        Bytes records = Parts.join(recover(disk, owner));
        List<Bytes> again = Parser.unrefused(() -> recover(disk, owner));
        if (!Parts.join(again).equals(records)) {
            throw new AssertionError("the next start finds other records");
        }
        return again;
    }

    private static void survey(Disk disk, Identity owner) throws IOException {
        try (DamagedStorage damaged = DamagedStorage.open(disk, contextOf(owner), FORMATS)) {
            for (int log : GROUPS) {
                for (long lsn = damaged.firstLsn(log); lsn <= damaged.lastLsn(log); lsn++) {
                    damaged.record(log, lsn);
                }
            }
        } catch (ConsensusException refused) {
            // A start may still accept what a repair refuses.
        }
    }

    private static List<Bytes> recover(Disk disk, Identity owner) {
        List<Bytes> records = new ArrayList<>();
        try (Storage storage = open(disk, owner, task -> {})) {
            for (int group : GROUPS) {
                storage.openLog(group, IGNORED).replay((lsn, record) -> records.add(record));
            }
            storage.note(0).ifPresent(records::add);
        }
        return records;
    }

    private static Storage open(Disk disk, Identity owner, Executor lane) {
        return RepairableStorage.open(disk, contextOf(owner), lane, Samples.ID, FORMATS, repaired -> {})
                .storage();
    }

    private static StorageContext contextOf(Identity owner) {
        return new StorageContext(owner.cluster(), owner.node(), owner.engine(), Path.of("unused"), SETTINGS);
    }

    /** Allows segments that a few batches fill. */
    private static final class SmallSegments implements Provider {

        @Override
        public String name() {
            return "wal";
        }

        @Override
        public String description() {
            return "small segments";
        }

        @Override
        public List<Setting> settings() {
            return Stream.of(WalStorageProvider.SEGMENT_BYTES, WalStorageProvider.BATCH_BYTES)
                    .map(key -> Setting.size(key, LogImage.SEGMENT_BYTES, 1, LogImage.SEGMENT_BYTES, key))
                    .toList();
        }
    }

    /** The format of records without commands. */
    private static final class Verbatim implements LogFormat {

        @Override
        public Bytes substitute(Bytes record, Substitution substitution) {
            return record;
        }

        @Override
        public List<Bytes> compact(List<Bytes> outlines, Optional<SnapshotInfo> snapshot) {
            return outlines;
        }
    }
}
