package io.quorate.backup.schedule;

import io.quorate.api.Bytes;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.Sha256;
import io.quorate.backup.archive.SnapshotIndex;
import io.quorate.backup.archive.SnapshotName;
import io.quorate.backup.archive.SnapshotSurvey;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupSubject;
import io.quorate.runtime.support.StateFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads this replica's snapshots, without the files that the archive has. For one thread.
 *
 * <p>Invariant: a snapshot is completed only if no other was since its survey. {@link Retention} relies on that.
 */
final class SnapshotUpload {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotUpload.class);

    /** After so many parts, it looks whether another node has made this upload needless. */
    private static final int CHECK_PARTS = 8;

    /** Another node has completed a snapshot. */
    private static final class OvertakenException extends IOException {
        private static final long serialVersionUID = 1;
    }

    private final Archive archive;
    private final BackupOrigin origin;
    private final BackupSettings settings;
    private final BackupSubject subject;
    private final UploadPace pace;
    private final CommandSpool spool;

    /** The files that need no upload, by their IDs. After a failure, the next attempt has them. */
    private final Map<String, SnapshotIndex.File> stored = new HashMap<>();

    private List<SnapshotName> surveyed = List.of();
    private int uploadedParts;
    private long uploadedBytes;

    SnapshotUpload(
            Archive archive,
            BackupOrigin origin,
            BackupSettings settings,
            BackupSubject subject,
            UploadPace pace,
            CommandSpool spool) {
        this.archive = archive;
        this.origin = origin;
        this.settings = settings;
        this.subject = subject;
        this.pace = pace;
        this.spool = spool;
    }

    /** Takes a snapshot with all commands up to a position, and uploads it. */
    void run(SnapshotSurvey survey, long position) throws IOException, InterruptedException {
        if (!survey.names().equals(surveyed)) {
            surveyed = survey.names();
            stored.clear();
        }
        survey.newest().ifPresent(index -> index.files().forEach(file -> stored.put(file.id(), file)));
        stored.values().removeIf(file -> !survey.has(file));
        uploadedBytes = 0;
        try (StateFiles state = subject.snapshot(position)) {
            if (surveyed.stream().anyMatch(name -> name.position() > state.position())) {
                throw new OvertakenException();
            }
            SnapshotIndex index = upload(state);
            LOG.info(
                    "the backups in {} have a snapshot at position {}: {} of its {} bytes were uploaded",
                    settings.location(),
                    state.position(),
                    uploadedBytes,
                    index.bytes());
        } catch (OvertakenException e) {
            LOG.debug("another node has uploaded a snapshot first");
        }
    }

    private SnapshotIndex upload(StateFiles state) throws IOException {
        SnapshotName name = new SnapshotName(
                state.position(), subject.nowMillis(), origin.node().value());
        long lastCommand = Math.min(state.position(), spool.needed());
        pace.begin();
        List<SnapshotIndex.File> files = new ArrayList<>();
        for (StateFiles.File file : state.files()) {
            String id = Sha256.of(String.join(
                            "\n",
                            file.name(),
                            file.version(),
                            settings.recipients().toString())
                    .getBytes(StandardCharsets.UTF_8));
            if (!stored.containsKey(id)) {
                stored.put(id, new SnapshotIndex.File(file.name(), id, upload(file, state.position())));
            }
            files.add(Objects.requireNonNull(stored.get(id)));
        }
        SnapshotIndex index = new SnapshotIndex(
                name,
                lastCommand,
                origin,
                subject.engine().name(),
                state.format(),
                settings.recipients().fingerprint(),
                files);
        requireNoOtherSnapshot();
        archive.put(index);
        return index;
    }

    /** No later attempt can use a part of an incomplete file, so a failure deletes them. */
    private List<SnapshotIndex.Part> upload(StateFiles.File file, long position) throws IOException {
        Parts parts = new Parts(position);
        try {
            file.content().writeTo(parts);
            return parts.finish();
        } catch (IOException e) {
            try {
                archive.delete(
                        parts.uploaded.stream().map(SnapshotIndex.Part::path).toList());
            } catch (IOException leftForRetention) {
                e.addSuppressed(leftForRetention);
            }
            throw e;
        }
    }

    private void requireNoOtherSnapshot() throws IOException {
        if (!surveyed.containsAll(archive.snapshots())) {
            throw new OvertakenException();
        }
    }

    /** Cuts a file into parts, and uploads each when it is full. */
    private final class Parts extends OutputStream {
        private final long position;
        private final List<SnapshotIndex.Part> uploaded = new ArrayList<>();
        private final ByteArrayOutputStream next = new ByteArrayOutputStream();

        Parts(long position) {
            this.position = position;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int done = 0; done < length; ) {
                int taken = Math.min(length - done, Archive.OBJECT_BYTES - next.size());
                next.write(bytes, offset + done, taken);
                done += taken;
                if (next.size() == Archive.OBJECT_BYTES) {
                    uploadNext();
                }
            }
        }

        private void uploadNext() throws IOException {
            pace.await(next.size());
            if (++uploadedParts % CHECK_PARTS == 0) {
                requireNoOtherSnapshot();
            }
            SnapshotIndex.Part part = archive.putPart(position, Bytes.wrap(next.toByteArray()), settings.recipients());
            uploaded.add(part);
            uploadedBytes += part.size();
            next.reset();
        }

        List<SnapshotIndex.Part> finish() throws IOException {
            if (next.size() > 0) {
                uploadNext();
            }
            return List.copyOf(uploaded);
        }
    }
}
