package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.config.Version;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This build opens what each release has stored, as {@link ReleaseRecorder} has recorded it. */
class ReleasedDataTest {

    private static final String RECORDED = "io.quorate.it.Release#recorded";

    @TempDir
    Path folder;

    /** The releases whose records have bounded calls, databases and remote clients' sessions. */
    static List<Release> since060() {
        return Release.since("0.6.0");
    }

    @Test
    void everyReleaseHasItsRecord() throws Exception {
        if (Boolean.getBoolean("quorate.regenerate")) {
            Release own = new Release(Version.TEXT, Optional.empty());
            assertThat(Release.all())
                    .as("only the commit of a release records it")
                    .contains(own);
            ReleaseRecorder.record(own.record(), folder);
        }
        if (!Version.TEXT.endsWith("-SNAPSHOT")) {
            assertThat(Release.all())
                    .as("the table in docs/VERSIONS.md")
                    .extracting(Release::version)
                    .contains(Version.TEXT);
        }
        for (Release release : Release.recorded()) {
            for (String file : List.of("log.gz", "log.txt", "data.zip")) {
                assertThat(release.record().resolve(file))
                        .as("docs/internals/RELEASING.md says how to record %s", release)
                        .isNotEmptyFile();
            }
        }
    }

    private Path unpack(Release release, String part) throws IOException {
        ReleaseRecorder.unpack(release, folder);
        return folder.resolve(part);
    }

    @ParameterizedTest
    @MethodSource(RECORDED)
    void serversHaveTheirNamespacesUsersAndKeys(Release release) throws IOException {
        try (PortableCluster cluster = new PortableCluster(unpack(release, "server/quorate.toml"))) {
            for (String namespace : RecordedServer.namespaces()) {
                RecordedServer.check(cluster, namespace);
                cluster.eventually("cluster", "digest", "--namespace", namespace);
            }
            if (since060().contains(release)) {
                RecordedServer.checkBoundedScripts(cluster);
            }
            assertThat(cluster.done("namespace", "describe", "shop", "--json"))
                    .contains("\"paxos\"", Long.toString(1L << 30));
        }
    }

    @ParameterizedTest
    @MethodSource(RECORDED)
    void applicationsHaveTheirStatesKeysAndTimers(Release release) throws IOException {
        RecordedApplication.check(unpack(release, "application"));
    }

    @ParameterizedTest
    @MethodSource("since060")
    void databasesHaveTheirMarksAndTheKeysOfRemoteClients(Release release) throws IOException {
        Path databases = unpack(release, "databases");
        RecordedDatabases.checkMarks(databases);
        RecordedDatabases.check(databases);
    }

    @ParameterizedTest
    @MethodSource(RECORDED)
    @Tag("slow")
    void scheduledBackupsAreIntactAndRestore(Release release) throws IOException {
        Path server = unpack(release, "server");
        for (String namespace : RecordedServer.namespaces()) {
            Quorate.Result verified = RecordedServer.verify(server, namespace);
            assertThat(verified.exit()).as(verified.out() + verified.err()).isZero();
        }
        String backups = server.resolve("backups").toString();
        String identity = "--identity=" + server.resolve("backup.key");
        try (PortableCluster cluster = restored(backups, identity, "--at=latest")) {
            RecordedServer.check(cluster, "default");
            cluster.done("namespace", "delete", "shop", "--yes");
            cluster.done("namespace", "create", "shop", "--from=shop", "--at=latest", "--backups", backups, identity);
            RecordedServer.check(cluster, "shop");
            if (since060().contains(release)) {
                RecordedServer.checkBoundedScripts(cluster);
            }
        }
    }

    @ParameterizedTest
    @MethodSource(RECORDED)
    @Tag("slow")
    void aBackupFileRestores(Release release) throws IOException {
        // A file of 0.6.0 or earlier has only the namespace default.
        try (PortableCluster cluster =
                restored(unpack(release, "server/manual.backup").toString(), "--without=shop,solo")) {
            RecordedServer.check(cluster, "default");
        }
    }

    private PortableCluster restored(String... source) throws IOException {
        return PortableCluster.restored(folder.resolve("restored"), source);
    }
}
