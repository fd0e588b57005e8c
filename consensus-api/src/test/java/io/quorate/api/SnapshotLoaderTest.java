package io.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.internal.Spool;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotLoaderTest {

    private interface Wrap<T> {
        T around(T inner) throws IOException;
    }

    private record Format(Wrap<OutputStream> out, Wrap<InputStream> in) {}

    private static final Format PLAIN = new Format(out -> out, in -> in);
    private static final Format GZIP = new Format(GZIPOutputStream::new, GZIPInputStream::new);

    private static final Format ZIP = new Format(
            out -> {
                ZipOutputStream zip = new ZipOutputStream(out);
                zip.putNextEntry(new ZipEntry("state"));
                return zip;
            },
            in -> {
                ZipInputStream zip = new ZipInputStream(in);
                zip.getNextEntry();
                return zip;
            });

    private final Random random = new Random(1);

    /** A set of names, which a shuffling one saves in another order each time. */
    private final class Names {
        final List<String> names = new ArrayList<>();
        final Format format;
        final boolean shuffles;
        byte[] furtherField = {};
        int saves;

        Names(Format format, boolean shuffles, int count) {
            this.format = format;
            this.shuffles = shuffles;
            for (int i = 0; i < count; i++) {
                names.add(new UUID(random.nextLong(), random.nextLong()).toString());
            }
        }

        void save(DataOutputStream raw) throws IOException {
            saves++;
            if (shuffles) {
                Collections.shuffle(names, random);
            }
            try (DataOutputStream out = new DataOutputStream(format.out.around(raw))) {
                out.writeInt(names.size());
                for (String name : names) {
                    out.writeUTF(name);
                }
                out.write(furtherField);
            }
        }

        void load(DataInputStream raw) throws IOException {
            try (DataInputStream in = new DataInputStream(format.in.around(raw))) {
                names.clear();
                for (int left = in.readInt(); left > 0; left--) {
                    names.add(in.readUTF());
                }
            }
        }

        void loadFrom(Names writer, boolean isOlder) throws IOException {
            try (Spool snapshot = new Spool()) {
                SaveStream.save(writer::save, snapshot);
                new SnapshotLoader(this::load, this::save, () -> isOlder).load(snapshot);
            }
        }
    }

    static Stream<Named<Format>> formats() {
        return Stream.of(
                Named.of("gzip", GZIP),
                Named.of(
                        "gzip over a buffer",
                        new Format(GZIPOutputStream::new, in -> new GZIPInputStream(new BufferedInputStream(in, 64)))),
                Named.of("zlib", new Format(DeflaterOutputStream::new, InflaterInputStream::new)),
                Named.of("ZIP", ZIP),
                Named.of(
                        "gzip in Base64",
                        new Format(
                                out -> new GZIPOutputStream(Base64.getEncoder().wrap(out)),
                                in -> new GZIPInputStream(Base64.getDecoder().wrap(in)))));
    }

    @ParameterizedTest
    @MethodSource("formats")
    void aCorrectSnapshotLoadsWhateverTrailerStaysUnread(Format format) throws IOException {
        for (boolean shuffles : List.of(false, true)) {
            int unread = 0;
            for (int count = 0; count < 3_000 && unread < 8; count++) {
                Names writer = new Names(format, shuffles, count % 100);
                Names reader = new Names(format, shuffles, 1);
                reader.loadFrom(writer, false);
                assertThat(reader.names).isEqualTo(writer.names);
                unread += reader.saves;
            }
            assertThat(unread).as("snapshots with an unread trailer").isPositive();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 8, 5_000})
    void aNewerFieldIsNotDropped(int bytes) {
        for (boolean shuffles : List.of(false, true)) {
            Names newer = new Names(PLAIN, shuffles, 20);
            newer.furtherField = new byte[bytes];

            assertThatThrownBy(() -> new Names(PLAIN, shuffles, 0).loadFrom(newer, false))
                    .hasMessageContaining("leaves " + bytes + " bytes unread");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewerFieldBehindTheBufferOfGzipIsNotDropped(boolean shuffles) {
        Names newer = new Names(GZIP, shuffles, 20);
        newer.furtherField = new byte[1_000];
        random.nextBytes(newer.furtherField);

        assertThatThrownBy(() -> new Names(GZIP, shuffles, 0).loadFrom(newer, false))
                .hasMessageContaining("unread");
    }

    @Test
    void aWrapperNeedNotBeAStream() throws IOException {
        BackgroundSave.View padded = out -> {
            out.writeLong(random.nextLong());
            out.write(new byte[4]);
        };
        ByteBuffer buffer = ByteBuffer.allocate(Long.BYTES);
        SnapshotLoader.Load load = in -> Channels.newChannel(in).read(buffer.clear());
        try (Spool snapshot = new Spool()) {
            SaveStream.save(padded, snapshot);

            new SnapshotLoader(load, padded, () -> false).load(snapshot);

            assertThat(buffer.array()).isEqualTo(snapshot.open().readNBytes(Long.BYTES));
        }
    }

    @Test
    void aFieldThatLoadForgetsIsNotDropped() {
        Names writer = new Names(PLAIN, false, 20);
        writer.furtherField = new byte[] {7};
        Names reader = new Names(PLAIN, false, 0);
        reader.furtherField = new byte[] {0};

        assertThatThrownBy(() -> reader.loadFrom(writer, false)).hasMessageContaining("unread");
    }

    @Test
    void theLoadForAnOlderVersionIsNeverGivenTheNewForm() throws IOException {
        Names older = new Names(ZIP, false, 20);
        Names newer = new Names(new Format(GZIPOutputStream::new, ZIP.in), false, 0);
        newer.loadFrom(older, true);
        assertThat(newer.names).isEqualTo(older.names);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPlainStreamHasNoTrailer(boolean isOlder) {
        Names writer = new Names(PLAIN, true, 20);
        writer.furtherField = new byte[8];
        Names forgetful = new Names(PLAIN, true, 0);
        forgetful.furtherField = new byte[8];

        assertThatThrownBy(() -> forgetful.loadFrom(writer, isOlder)).hasMessageContaining("8 bytes unread");
    }
}
