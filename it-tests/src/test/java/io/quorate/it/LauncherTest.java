package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the launcher script with a fake {@code java} that prints its arguments or environment. */
@Tag("slow")
class LauncherTest {

    private static final FileTime LONG_AGO = FileTime.fromMillis(1_000_000);

    @TempDir
    Path directory;

    /** @param charmap the encoding of the user's locale, as {@code locale charmap} prints it */
    private String localeOfJava(String charmap) throws IOException, InterruptedException {
        program("locale", "[ -z \"${LC_ALL:-}\" ] && echo '" + charmap + "' || echo UTF-8");
        program("java", "echo \"${LC_ALL:-as it was}\"");
        return run(
                List.of(Quorate.root()
                        .resolve("packaging/distribution/src/bin/quorate")
                        .toString()),
                Map.of());
    }

    private String run(List<String> command, Map<String, String> environment) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().remove("LC_ALL");
        builder.environment().remove("JAVA_HOME");
        builder.environment().merge("PATH", directory.toString(), (path, own) -> own + ":" + path);
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip();
    }

    private void program(String name, String commands) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + commands + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "ISO-8859-1", "ISO-8859-15", "KOI8-R"})
    void aLocaleWithMoreThanAsciiStays(String charmap) throws IOException, InterruptedException {
        assertThat(localeOfJava(charmap)).isEqualTo("as it was");
    }

    @Test
    void aLocaleWithAsciiAloneIsReplaced() throws IOException, InterruptedException {
        assertThat(localeOfJava("ANSI_X3.4-1968")).isEqualTo("en_US.UTF-8");
        assertThat(localeOfJava("")).isEqualTo("en_US.UTF-8");
    }

    /** The shells of this machine that may serve as /bin/sh. */
    static Stream<String> shells() {
        return Stream.of("sh", "dash", "busybox sh", "bash --posix", "mksh")
                .filter(shell -> isInstalled(shell.split(" ", -1)[0]));
    }

    private static boolean isInstalled(String program) {
        return Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    @ParameterizedTest
    @MethodSource("shells")
    void anyShellPassesOnWhatWasTyped(String shell) throws IOException, InterruptedException {
        program("java", "printf '<%s>' \"$@\"");
        Path archive = Files.createDirectories(directory.resolve("cli-ø quorate"));
        Path bin = Files.createDirectories(archive.resolve("bin"));
        Path lib = Files.createDirectories(archive.resolve("lib")).toRealPath();
        for (String jar : List.of("a.jar", "cli-1.jar", "picocli-1.jar", "protobuf-java-1.jar")) {
            Files.createFile(lib.resolve(jar));
        }
        Files.copy(Quorate.root().resolve("packaging/distribution/src/bin/quorate"), bin.resolve("quorate"));
        Files.createSymbolicLink(directory.resolve("link"), Path.of("cli-ø quorate/bin/quorate"));
        Files.createFile(directory.resolve("my plugin.jar"));
        List<String> command = new ArrayList<>(List.of(shell.split(" ", -1)));
        command.addAll(List.of("./link", "kv", "put", "a  *", "", "-h"));
        String jars = Stream.of(
                        "cli-1.jar", "picocli-1.jar", "a.jar", "cli-1.jar", "picocli-1.jar", "protobuf-java-1.jar")
                .map(jar -> lib.resolve(jar).toString())
                .collect(Collectors.joining(":"));
        assertThat(run(
                        command,
                        Map.of("QUORATE_PLUGINS", "my plugin.jar:" + directory, "QUORATE_JAVA_OPTS", "-Da=* -Db=2")))
                .contains("<-Dquorate.command=./link>")
                .endsWith("<-Da=*><-Db=2>"
                        + "<-cp><%s:my plugin.jar:%s:%s/*>".formatted(jars, directory, directory)
                        + "<io.quorate.cli.Main><kv><put><a  *><><-h>");
    }

    @ParameterizedTest
    @CsvSource({
        "kv, -XX:CompileThresholdScaling=5",
        "serve, -XX:+UseG1GC",
        "bench, -XX:+UseParallelGC",
        "demo, -XX:MaxInlineLevel=6",
        "sim, -XX:+UseSerialGC"
    })
    void javaReadsTheArgumentFilesInAFolderWithSpaces(String command, String option)
            throws IOException, InterruptedException {
        assertThat(optionsOfJava(command, "")).contains("-XX:ArchiveRelocationMode=0", option);
    }

    @ParameterizedTest
    @CsvSource({
        "kv, -XX:+UseG1GC",
        "serve, -XX:+UseParallelGC",
        "bench, -XX:+UseG1GC",
        "demo, -XX:+UseSerialGC",
        "sim, -XX:+UseParallelGC"
    })
    void everyCommandStartsWithTheCollectorOfTheUser(String command, String collector)
            throws IOException, InterruptedException {
        assertThat(optionsOfJava(command, collector).split("\\s+"))
                .filteredOn(option -> option.matches("-XX:\\+Use\\w+GC"))
                .containsExactly(collector);
    }

    /** A real Java lists its options, and ends before it would look for a jar. */
    private String optionsOfJava(String command, String javaOptions) throws IOException, InterruptedException {
        Path sources = Quorate.root().resolve("packaging/distribution/src");
        Path bin = Files.createDirectories(directory.resolve("my quorate/bin"));
        Files.copy(sources.resolve("bin/quorate"), bin.resolve("quorate"));
        Path jvm = Files.createDirectory(bin.resolveSibling("jvm"));
        try (Stream<Path> files = Files.list(sources.resolve("jvm"))) {
            for (Path file : files.toList()) {
                Files.copy(file, jvm.resolve(file.getFileName()));
            }
        }
        Map<String, String> environment = Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "QUORATE_JAVA_OPTS",
                javaOptions + " -XX:+PrintCommandLineFlags -version");
        return run(List.of("sh", "my quorate/bin/quorate", command), environment);
    }

    @Test
    void theClassArchiveIsUsedWithBytecodeVerification() throws IOException, InterruptedException {
        program("java", "printf '<%s>' \"$@\"");
        Path archive = Files.writeString(directory.resolve("classes.jsa"), "classes");
        String quorate =
                Quorate.root().resolve("packaging/distribution/src/bin/quorate").toString();
        assertThat(run(List.of(quorate, "kv", "get", "a"), Map.of("QUORATE_CLASSES", archive.toString())))
                .contains("<-XX:SharedArchiveFile=" + archive + ">")
                .doesNotContain("BytecodeVerification", "-Xverify", "-Xbootclasspath");
    }

    /** The options with which a client runs on one Java, after another has made the archive. */
    private String optionsOf(String shell, String version, String versionOfArchive)
            throws IOException, InterruptedException {
        Path home = directory.resolve("jdk " + version);
        Files.createDirectories(home.resolve("bin"));
        program("jdk " + version + "/bin/java", "printf '<%s>' \"$@\"");
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        Files.deleteIfExists(directory.resolve("java"));
        Files.createSymbolicLink(directory.resolve("java"), home.resolve("bin/java"));
        Path archive = Files.writeString(directory.resolve("classes.jsa"), "classes");
        Files.writeString(directory.resolve("classes.jsa.release"), "JAVA_VERSION=\"" + versionOfArchive + "\"\n");
        List<String> command = new ArrayList<>(List.of(shell.split(" ", -1)));
        command.addAll(List.of(
                Quorate.root().resolve("packaging/distribution/src/bin/quorate").toString(), "kv"));
        return run(command, Map.of("QUORATE_CLASSES", archive.toString()));
    }

    @ParameterizedTest
    @MethodSource("shells")
    void theClassArchiveIsUsedOnlyByTheJavaThatMadeIt(String shell) throws IOException, InterruptedException {
        assertThat(optionsOf(shell, "25.0.3", "25.0.3")).contains("SharedArchiveFile");
        assertThat(optionsOf(shell, "25.0.4", "25.0.3")).doesNotContain("SharedArchiveFile");
        assertThat(optionsOf(shell, "26", "25.0.3")).doesNotContain("SharedArchiveFile");
    }

    /** Installs the launcher with two jars and a Java 25, and prepares it with a fake training. */
    private Path prepared(String shell) throws IOException, InterruptedException {
        Path bin = Files.createDirectories(directory.resolve("my quorate/bin"));
        Path lib = Files.createDirectories(directory.resolve("my quorate/lib")).toRealPath();
        for (String script : List.of("quorate", "quorate-prepare", "quorate-bundle")) {
            Files.copy(
                    Quorate.root().resolve("packaging/distribution/src/bin/" + script),
                    bin.resolve(script),
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
        Files.setLastModifiedTime(Files.writeString(lib.resolve("a.jar"), "one"), LONG_AGO);
        Files.setLastModifiedTime(Files.createFile(lib.resolve("b.jar")), LONG_AGO);
        Path home = Files.createDirectories(directory.resolve("jdk/bin")).getParent();
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25.0.3\"\n");
        program("jdk/bin/java", """
                case "$*" in
                *-XshowSettings*) echo "    java.home = %s" ;;
                *-Xshare:dump*) echo classes >classes.jsa ;;
                *AOTMode=create*) echo profiles >cache ;;
                *quorate.training*) [ -z "${QUORATE_SERVER_DATA_DIR:-}" ] ;;
                *) printf '<%%s>' "$@" ;;
                esac
                """.formatted(home));
        Files.createSymbolicLink(directory.resolve("java"), home.resolve("bin/java"));
        // The training fails if it sees this setting of a real node.
        run(
                List.of("sh", "-c", shell + " 'my quorate/bin/quorate-prepare'"),
                Map.of("QUORATE_SERVER_DATA_DIR", "real"));
        return lib;
    }

    private String launch(String shell, String command, String javaOptions) throws IOException, InterruptedException {
        return run(
                List.of("sh", "-c", shell + " 'my quorate/bin/quorate' " + command),
                Map.of("QUORATE_JAVA_OPTS", javaOptions));
    }

    @ParameterizedTest
    @MethodSource("shells")
    void onlyNodesUseTheAotCache(String shell) throws IOException, InterruptedException {
        Path cache = prepared(shell).resolve("classes.jsa.aot");
        assertThat(launch(shell, "serve", "-Xmx1g -XX:+UseSerialGC"))
                .contains("<-XX:AOTCache=" + cache + ">")
                .doesNotContain("-Xshare", "SharedArchiveFile");
        for (String command : List.of("up", "cluster", "bench")) {
            assertThat(launch(shell, command, ""))
                    .contains("<-Dquorate.serving.cache=" + cache + ">", "SharedArchiveFile")
                    .doesNotContain("AOTCache");
        }
        assertThat(launch(shell, "kv", "")).contains("SharedArchiveFile").doesNotContain("AOT");
    }

    @Test
    void aCollectorOfTheUserIsTheOnlyOne() throws IOException, InterruptedException {
        prepared("sh");
        assertThat(launch("sh", "up", "-XX:+UseZGC")).doesNotContain("serial-gc.args", "g1.args");
        assertThat(launch("sh", "up", "")).contains("serial-gc.args", "g1.args");
    }

    @Test
    void optionsThatExcludeTheAotCacheLeaveTheClassArchive() throws IOException, InterruptedException {
        prepared("sh");
        for (String option : List.of("-Xshare:off", "-javaagent:a.jar", "--add-modules=jdk.jfr")) {
            assertThat(launch("sh", "serve", option))
                    .contains("SharedArchiveFile")
                    .doesNotContain("AOTCache");
        }
        assertThat(launch("sh", "serve", "-XX:AOTCache=own"))
                .containsOnlyOnce("AOTCache")
                .doesNotContain("SharedArchiveFile");
    }

    @Test
    void theAotCacheOfOtherJarsIsIgnored() throws IOException, InterruptedException {
        Path jar = prepared("sh").resolve("a.jar");
        Files.setLastModifiedTime(Files.writeString(jar, "longer"), LONG_AGO);
        assertThat(launch("sh", "serve", "")).doesNotContain("AOTCache");

        Files.setLastModifiedTime(
                Files.writeString(jar, "two"), FileTime.from(Instant.now().plusSeconds(60)));
        assertThat(launch("sh", "serve", "")).doesNotContain("AOTCache");
    }

    @Test
    void theAotCacheIsUsedOnlyByTheJavaThatMadeItEvenBehindAShim() throws IOException, InterruptedException {
        prepared("sh");
        Files.delete(directory.resolve("java"));
        program("java", "exec jdk/bin/java \"$@\"");
        assertThat(launch("sh", "serve", "")).contains("AOTCache");

        Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"25.0.4\"\n");
        assertThat(launch("sh", "serve", "")).doesNotContain("AOTCache");
    }

    /** Gives a prepared installation a runtime, whose Java prints "bundled" before its options. */
    private Path bundled(String shell) throws IOException, InterruptedException {
        Path runtime = prepared(shell).resolveSibling("runtime");
        program("jdk/bin/jlink", """
                for output; do :; done
                mkdir -p "$output/bin"
                echo 'JAVA_VERSION="25.0.4"' >"$output/release"
                sed 's|home = .*"|home = %s"|; s|[*]) printf|& bundled; printf|' \\
                    jdk/bin/java >"$output/bin/java"
                chmod +x "$output/bin/java"
                """.formatted(runtime));
        run(List.of("sh", "-c", shell + " 'my quorate/bin/quorate-bundle' jdk"), Map.of());
        return runtime;
    }

    @ParameterizedTest
    @MethodSource("shells")
    void aRuntimeIsPreferredAndKeepsItsCacheWhenMoved(String shell) throws IOException, InterruptedException {
        Path home = bundled(shell).getParent();
        Path moved = Files.move(home, home.resolveSibling("moved"));
        assertThat(run(
                        List.of("sh", "-c", shell + " moved/bin/quorate serve"),
                        Map.of("JAVA_HOME", directory.resolve("jdk").toString())))
                .startsWith("bundled")
                .contains("<-XX:AOTCache=" + moved.resolve("lib/classes.jsa.aot") + ">");
    }

    /** A clone sets QUORATE_LIB. */
    @Test
    void aCloneDoesNotUseAFolderNamedRuntime() throws IOException, InterruptedException {
        bundled("sh");
        assertThat(run(List.of("my quorate/bin/quorate", "kv"), Map.of("QUORATE_LIB", "a.jar")))
                .doesNotContain("bundled");
    }

    @Test
    void onlyTheDefaultHeapOfARuntimeIsKeptToCompressedPointers() throws IOException, InterruptedException {
        Path runtime = bundled("sh");
        assertThat(launch("sh", "serve", "")).contains("<-XX:+UseCompressedOops>");
        for (String option : List.of("-Xmx64g", "-XX:MaxRAMPercentage=70", "-XX:+UseZGC")) {
            assertThat(launch("sh", "serve", option)).doesNotContain("UseCompressedOops");
        }
        Files.move(runtime, directory.resolve("gone"));
        assertThat(launch("sh", "serve", "")).doesNotContain("UseCompressedOops");
    }

    @Test
    void aRuntimeThatCannotRunIsNamed() throws IOException, InterruptedException {
        Path java = bundled("sh").resolve("bin/java");
        Files.writeString(java, "#!/loader/of/another/system\n");
        assertThat(launch("sh", "version || true", "")).contains("does not run on this machine");

        Files.delete(java);
        assertThat(launch("sh", "version || true", "")).endsWith("archive again with tar");
    }

    @Test
    void anOldJdkLeavesTheRuntimeAlone() throws IOException, InterruptedException {
        bundled("sh");
        Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"21.0.10\"\n");
        assertThat(run(List.of("sh", "-c", "my*/bin/quorate-bundle jdk; echo $?"), Map.of()))
                .endsWith("JDK 25 or newer, with bin/jlink\n2");
        assertThat(launch("sh", "serve", "")).startsWith("bundled").contains("AOTCache");
    }

    @Test
    void javaDoesNotCommentOnTheClassArchive() throws IOException, InterruptedException {
        assertThat(optionsOf("sh", "25", "25")).contains("<-Xlog:all=error,cds*=off,aot*=off:stderr>");
    }

    @Test
    void clientsGetNativeAccessWhereJavaWouldWarn() throws IOException, InterruptedException {
        assertThat(optionsOf("sh", "25.0.3", "25.0.3")).contains("--enable-native-access");
    }

    @Test
    void anOlderJavaIsRefusedWithTheRemedy() {
        assertThatThrownBy(() -> optionsOf("sh", "21.0.10", "21.0.10"))
                .hasMessageContaining("is Java 21; install Java 25 or newer, or set JAVA_HOME");
    }

    @Test
    void jarsOfTwoVersionsAreRefused() throws IOException, InterruptedException {
        program("java", "echo started");
        Path bin = Files.createDirectories(directory.resolve("bin"));
        Path lib = Files.createDirectories(directory.resolve("lib"));
        Files.copy(Quorate.root().resolve("packaging/distribution/src/bin/quorate"), bin.resolve("quorate"));
        List<String> version = List.of("sh", "-c", "sh bin/quorate version; echo $?");
        Files.createFile(lib.resolve("consensus-api-0.3.0.jar"));
        assertThat(run(version, Map.of())).isEqualTo("started\n0");

        Files.createFile(lib.resolve("consensus-api-0.1.0-SNAPSHOT.jar"));
        assertThat(run(version, Map.of()))
                .contains("consensus-api-0.1.0-SNAPSHOT.jar and consensus-api-0.3.0.jar")
                .endsWith("into an empty folder\n2");
    }

    @Test
    void aPluginThatIsMissingIsNamed() throws IOException, InterruptedException {
        program("java", "echo started");
        String quorate =
                Quorate.root().resolve("packaging/distribution/src/bin/quorate").toString();
        assertThat(run(List.of("sh", "-c", "\"$0\" version; echo $?", quorate), Map.of("QUORATE_PLUGINS", "nope.jar")))
                .isEqualTo("quorate: QUORATE_PLUGINS names nope.jar, which is not there\n2");
    }

    @ParameterizedTest
    @MethodSource("shells")
    void anyShellReadsTheOtherScripts(String shell) throws IOException, InterruptedException {
        program("mvn", "printf '<%s>' \"$@\"");
        for (String script : List.of(
                "quorate",
                "install",
                "verify",
                "packaging/distribution/src/assembly/archive-with-runtime",
                "packaging/distribution/src/bin/quorate-bundle",
                "packaging/distribution/src/bin/quorate-install",
                "packaging/distribution/src/bin/quorate-prepare")) {
            List<String> command = new ArrayList<>(List.of(shell.split(" ", -1)));
            command.addAll(List.of("-n", Quorate.root().resolve(script).toString()));
            assertThat(run(command, Map.of())).as(script).isEmpty();
        }
        List<String> format = new ArrayList<>(List.of(shell.split(" ", -1)));
        format.addAll(List.of(Quorate.root().resolve("format").toString(), "-pl", "cli"));
        assertThat(run(format, Map.of())).endsWith("<spotless:apply><-pl><cli>");
    }
}
