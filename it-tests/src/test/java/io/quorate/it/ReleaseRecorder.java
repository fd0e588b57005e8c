package io.quorate.it;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Records what the build on the class path stores, for the tests of later releases. */
final class ReleaseRecorder {

    private ReleaseRecorder() {}

    /** The arguments are the new folder for the record, and an empty one for the nodes. */
    public static void main(String[] arguments) throws Exception {
        record(Path.of(arguments[0]), Path.of(arguments[1]));
    }

    static void record(Path record, Path scratch) throws Exception {
        Path data = scratch.resolve("data");
        Path log = scratch.resolve("log.gz");
        RecordedServer.write(data.resolve("server"));
        RecordedApplication.write(data.resolve("application"));
        RecordedDatabases.write(data.resolve("databases"));
        RecordedLog.write(scratch.resolve("log"), log);

        Files.createDirectory(record);
        Files.copy(log, record.resolve("log.gz"));
        try (InputStream in = Files.newInputStream(log)) {
            Files.write(record.resolve("log.txt"), new LogReplay().lines(in));
        }
        pack(data, record.resolve("data.zip"));
    }

    private static void pack(Path folder, Path archive) throws IOException {
        try (Stream<Path> files = Files.walk(folder);
                ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (Path file :
                    files.skip(1).filter(ReleaseRecorder::isData).sorted().toList()) {
                boolean isFolder = Files.isDirectory(file);
                zip.putNextEntry(new ZipEntry(folder.relativize(file) + (isFolder ? "/" : "")));
                if (!isFolder) {
                    Files.copy(file, zip);
                }
            }
        }
    }

    /** RocksDB's own log is a text about the machine, and reserve and ballast only hold space. */
    private static boolean isData(Path file) {
        return !file.getFileName().toString().matches("LOG.*|reserve|ballast");
    }

    /** Copies the recorded folders of a release into {@code folder}. */
    static void unpack(Release release, Path folder) throws IOException {
        unpack(release.record().resolve("data.zip"), folder);
    }

    static void unpack(Path archive, Path folder) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = folder.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.copy(zip, file);
                }
            }
        }
    }
}
