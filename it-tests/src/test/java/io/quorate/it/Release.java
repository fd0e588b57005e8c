package io.quorate.it;

import io.quorate.testing.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A row of the table of releases in {@code docs/VERSIONS.md}.
 *
 * @param commit empty for the release that this commit is
 */
record Release(String version, Optional<String> commit) {

    private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d+\\.\\d+\\.\\d+) \\| (?:`(\\p{XDigit}+)`)?");

    private static final String FIRST_RECORDED = "0.4.0";

    /** All releases, the newest first. */
    static List<Release> all() {
        try {
            return ROW.matcher(Files.readString(Checkout.root().resolve("docs/VERSIONS.md")))
                    .results()
                    .map(row -> new Release(row.group(1), Optional.ofNullable(row.group(2))))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Release of(String version) {
        return all().stream()
                .filter(release -> release.version.equals(version))
                .findFirst()
                .orElseThrow();
    }

    /** The newest release before this commit. */
    static Release last() {
        return all().stream()
                .filter(release -> release.commit.isPresent())
                .findFirst()
                .orElseThrow();
    }

    /** The releases that {@link ReleaseRecorder} has recorded. */
    static List<Release> recorded() {
        return since(FIRST_RECORDED);
    }

    /** The release with this version, and all later ones. */
    static List<Release> since(String version) {
        List<Release> all = all();
        return all.subList(0, all.indexOf(of(version)) + 1);
    }

    /** The folder with what a build of this release has stored. */
    Path record() {
        return Checkout.root().resolve("it-tests/src/test/resources/releases").resolve(version);
    }

    /** A built checkout of this release. Unless {@code ./verify} has made it, the first call does. */
    Path checkout() throws IOException, InterruptedException {
        Path releases = Files.createDirectories(Checkout.root().resolve("it-tests/target/releases"));
        Path checkout = releases.resolve(commit.orElseThrow());
        // Tests in other JVMs may need it at the same time.
        try (FileChannel lock = FileChannel.open(
                releases.resolve(version + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            if (Files.notExists(checkout)) {
                String script = Checkout.root() + "/it-tests/build-releases";
                String repository = "MAVEN_REPOSITORY=" + LinkedRepository.knownRepository();
                OutsideProjects.run(releases, "", List.of("env", repository, script, version));
            }
        }
        return checkout;
    }

    @Override
    public String toString() {
        return version;
    }
}
