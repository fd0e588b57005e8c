package io.quorate.runtime.storage.wal;

import static io.quorate.runtime.Values.bytes;
import static io.quorate.runtime.Values.ints;
import static io.quorate.runtime.Values.longs;
import static io.quorate.runtime.Values.nodes;
import static io.quorate.runtime.Values.snapshots;
import static io.quorate.runtime.Values.texts;
import static io.quorate.runtime.Values.uuids;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.Damage;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.storage.TestDisk;
import io.quorate.runtime.storage.damage.OutlineFormat;
import io.quorate.runtime.storage.snapshot.CheckpointIndex;
import io.quorate.runtime.storage.snapshot.SnapshotFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.LongRange;

/** The headers and small files of a storage survive encoding, and any damage is detected. */
class StorageCodecsTest {

    private static final UUID INCARNATION = new UUID(1, 2);
    private static final LogLocation LOCATION = new LogLocation(INCARNATION, 3, 512);
    private static final int GROUP = 5;
    private static final String NOTE = "note-" + GROUP;
    private static final Bytes A = Bytes.utf8("a");

    /** Each value is the SHA-256 prefix of an encoding that released builds read and write. */
    @Example
    void formatsKeepTheirBytes() throws Exception {
        SnapshotInfo snapshot = new SnapshotInfo(7, A, 8, 9);
        Manifest manifest = new Manifest(
                new Identity(new ClusterId("c"), NodeId.of(1), "e", INCARNATION),
                2,
                3,
                new TreeMap<>(Map.of(GROUP, 6L)));
        CheckpointIndex index = new CheckpointIndex("f", List.of(new CheckpointIndex.Copy(1, "o", 2, 3, 4)));
        List<String> digests = new ArrayList<>();
        for (Bytes encoding : List.of(
                Bytes.copyOf(WalFormat.segmentHeader(INCARNATION, 3, 4096)),
                batchHeader(7, 8, 9),
                logRecord(7, A),
                outlines(7, A),
                Bytes.copyOf(SnapshotFormat.header(GROUP, snapshot)),
                Bytes.copyOf(SnapshotFormat.checkpointHeader(GROUP, snapshot)),
                Bytes.copyOf(SnapshotFormat.progress(new SnapshotFormat.Progress(8, 9))),
                encode(manifest),
                metadataFile(A),
                encode(index))) {
            digests.add(HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(encoding.toByteArray()), 0, 6));
        }

        assertThat(String.join(" ", digests))
                .isEqualTo("06d02c1ce804 fa30de2f044c 250bffbd913f 0388601e9adc e595e3365a21"
                        + " 8368bb3ab569 71237d0b93eb 1ef48dc9ea8a e6b0e5af217d 7e9df99181de");
    }

    @Property(seed = "1", tries = 200)
    void segmentHeaders(
            @ForAll long number,
            @ForAll @LongRange(min = 2, max = Integer.MAX_VALUE / WalFormat.SECTOR) long sectors,
            @ForAll(supplier = Damage.Any.class) Damage damage) {
        long size = sectors * WalFormat.SECTOR;
        Bytes header = Bytes.copyOf(WalFormat.segmentHeader(INCARNATION, number, size));

        assertThat(WalFormat.segmentSize(buffer(header), INCARNATION, number)).isEqualTo(size);
        assertThat(WalFormat.segmentSize(buffer(header), INCARNATION, number + 1))
                .isZero();
        assertThat(WalFormat.segmentSize(buffer(flip(damage, header)), INCARNATION, number))
                .isZero();
    }

    @Property(seed = "2", tries = 200)
    void batchHeaders(
            @ForAll long number,
            @ForAll int body,
            @ForAll int records,
            @ForAll(supplier = Damage.Any.class) Damage damage) {
        Bytes header = batchHeader(number, body, records);

        assertThat(WalFormat.isBatchHeader(buffer(header), 0, LOCATION)).isTrue();
        assertThat(WalFormat.batchNumber(buffer(header), 0)).isEqualTo(number);
        assertThat(WalFormat.batchBody(buffer(header), 0)).isEqualTo(body);
        assertThat(WalFormat.batchRecords(buffer(header), 0)).isEqualTo(records);
        assertThat(WalFormat.isBatchHeader(buffer(header), 0, new LogLocation(INCARNATION, 4, 512)))
                .isFalse();
        assertThat(WalFormat.isBatchHeader(buffer(flip(damage, header)), 0, LOCATION))
                .isFalse();
    }

    @Property(seed = "3", tries = 200)
    void records(
            @ForAll long lsn, @ForAll("payloads") Bytes payload, @ForAll(supplier = Damage.Any.class) Damage damage) {
        Bytes record = logRecord(lsn, payload);

        assertThat(WalFormat.isRecord(buffer(record), 0, LOCATION, payload.size()))
                .isTrue();
        assertThat(WalFormat.recordLength(buffer(record), 0)).isEqualTo(payload.size());
        assertThat(WalFormat.recordGroup(buffer(record), 0)).isEqualTo(GROUP);
        assertThat(WalFormat.recordLsn(buffer(record), 0)).isEqualTo(lsn);
        assertThat(WalFormat.isRecord(buffer(flip(damage, record)), 0, LOCATION, payload.size()))
                .isFalse();
    }

    @Property(seed = "4", tries = 200)
    void outlineEntries(
            @ForAll long lsn, @ForAll("payloads") Bytes outline, @ForAll(supplier = Damage.Any.class) Damage damage) {
        Bytes entry = outlines(lsn, outline);
        Bytes afterADamagedOne = flip(damage, entry).concat(entry);

        assertThat(OutlineFormat.read(flip(damage, entry).toByteArray(), INCARNATION, 3))
                .isEmpty();
        assertThat(OutlineFormat.read(afterADamagedOne.toByteArray(), INCARNATION, 3)
                        .get(512L)
                        .records())
                .containsExactly(new OutlineFormat.Outlined(
                        new WalBatchReader.Item(GROUP, lsn, 512 + WalFormat.BATCH_HEADER, 99), outline));
    }

    @Property(seed = "5", tries = 200)
    void snapshotHeaders(
            @ForAll("anySnapshots") SnapshotInfo snapshot, @ForAll(supplier = Damage.Any.class) Damage damage)
            throws IOException {
        Bytes header = Bytes.copyOf(SnapshotFormat.header(GROUP, snapshot));

        assertThat(readSnapshotHeader(header, GROUP)).contains(snapshot);
        assertThat(readSnapshotHeader(header, GROUP + 1)).isEmpty();
        assertThat(readSnapshotHeader(flip(damage, header), GROUP)).isEmpty();
    }

    @Property(seed = "6", tries = 200)
    void manifests(@ForAll("anyManifests") Manifest manifest, @ForAll(supplier = Damage.Any.class) Damage damage)
            throws IOException {
        Bytes file = encode(manifest);

        assertThat(Manifest.readAny(diskWith(Manifest.NAME, file))).isEqualTo(manifest);
        assertThatThrownBy(() -> Manifest.readAny(diskWith(Manifest.NAME, damage.applyTo(file))))
                .isInstanceOf(ConsensusException.class);
    }

    @Property(seed = "7", tries = 200)
    void metadataRecords(@ForAll("payloads") Bytes content, @ForAll(supplier = Damage.Any.class) Damage damage)
            throws IOException {
        Bytes file = metadataFile(content);

        assertThat(NoteFile.read(diskWith(NOTE, file), INCARNATION, GROUP)).contains(content);
        assertThatThrownBy(() -> NoteFile.read(diskWith(NOTE, damage.applyTo(file)), INCARNATION, GROUP))
                .isInstanceOf(ConsensusException.class);
    }

    @Property(seed = "8", tries = 300)
    void checkpointIndexes(@ForAll("indexes") CheckpointIndex index, @ForAll(supplier = Damage.Any.class) Damage damage)
            throws IOException {
        assertThat(CheckpointIndex.decode(encode(index).toByteArray())).isEqualTo(index);
        damage.assertHandled(encode(index), IOException.class, bytes -> CheckpointIndex.decode(bytes.toByteArray()));
    }

    @Provide
    Arbitrary<Bytes> payloads() {
        return bytes();
    }

    @Provide
    Arbitrary<SnapshotInfo> anySnapshots() {
        return snapshots();
    }

    @Provide
    Arbitrary<Manifest> anyManifests() {
        Arbitrary<Long> numbers = Arbitraries.longs().between(1, 1L << 40);
        return Combinators.combine(
                        nodes(),
                        uuids(),
                        numbers,
                        numbers,
                        Arbitraries.maps(ints(), numbers).ofMaxSize(3))
                .as((node, incarnation, first, count, released) -> new Manifest(
                        new Identity(new ClusterId("c"), node, "e", incarnation),
                        first,
                        first + count - 2,
                        new TreeMap<>(released)));
    }

    @Provide
    Arbitrary<CheckpointIndex> indexes() {
        Arbitrary<CheckpointIndex.Copy> copies =
                Combinators.combine(longs(), texts(), longs(), longs(), ints()).as(CheckpointIndex.Copy::new);
        return Combinators.combine(texts(), copies.list().ofMaxSize(3)).as(CheckpointIndex::new);
    }

    /** Damage of the same length, for formats of a fixed size. */
    private static Bytes flip(Damage damage, Bytes valid) {
        return new Damage(Damage.Kind.FLIP, damage.index(), damage.value()).applyTo(valid);
    }

    private static ByteBuffer buffer(Bytes bytes) {
        return WalFormat.allocate(bytes.size()).put(bytes.toByteArray()).flip();
    }

    private static TestDisk diskWith(String name, Bytes content) {
        return new TestDisk().replace(name, content.toByteArray());
    }

    private static Optional<SnapshotInfo> readSnapshotHeader(Bytes header, int group) throws IOException {
        Bytes progress = Bytes.wrap(new byte[WalFormat.SECTOR]);
        try (DiskFile file = diskWith("snapshot", header.concat(progress)).open("snapshot", false)) {
            return SnapshotFormat.readHeader(file, group);
        }
    }

    private static Bytes batchHeader(long number, int body, int records) {
        ByteBuffer header = WalFormat.allocate(WalFormat.BATCH_HEADER);
        WalFormat.putBatchHeader(header, 0, LOCATION, number, body, records);
        return Bytes.copyOf(header);
    }

    private static Bytes logRecord(long lsn, Bytes payload) {
        ByteBuffer record = WalFormat.allocate(WalFormat.RECORD_HEADER + payload.size());
        payload.copyTo(record.position(WalFormat.RECORD_HEADER));
        WalFormat.putRecordHeader(record, 0, LOCATION, payload.size(), GROUP, lsn);
        return Bytes.copyOf(record.clear());
    }

    private static Bytes outlines(long lsn, Bytes outline) {
        OutlineFormat.Writer writer = new OutlineFormat.Writer();
        writer.add(GROUP, lsn, 99, outline);
        return Bytes.copyOf(writer.finish(LOCATION, 1, 1024));
    }

    private static Bytes metadataFile(Bytes content) throws IOException {
        TestDisk disk = new TestDisk();
        NoteFile.write(disk, INCARNATION, GROUP, content, Redundancy.NONE);
        return Bytes.wrap(disk.bytes(NOTE));
    }

    private static Bytes encode(Manifest manifest) throws IOException {
        TestDisk disk = new TestDisk();
        manifest.writeTo(disk, Redundancy.NONE);
        return Bytes.wrap(disk.bytes(Manifest.NAME));
    }

    private static Bytes encode(CheckpointIndex index) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        index.writeTo(out);
        return Bytes.wrap(out.toByteArray());
    }
}
