package io.quorate.store.sqlite;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * The files of SQL that create and change an application's schema, named as for Flyway: {@code V1__create_users.sql},
 * {@code V1.1__add_index.sql}, and {@code R__views.sql} for one that runs again whenever it has changed.
 *
 * <pre>{@code
 * SqliteStore.open(file, Migrations.onClassPath("db/migration"))
 * }</pre>
 *
 * <p>Each runs once, through the log, when all members have the same files. It is one transaction, in which foreign
 * keys are checked at the end, and nothing cascades. The table {@code flyway_schema_history} records it, so a database
 * that Flyway has migrated goes on from there.
 */
public final class Migrations {

    static final Migrations NONE = new Migrations(List.of(), "");

    private final List<Migration> files;

    /** Empty for none. */
    private final String baseline;

    private Migrations(List<Migration> files, String baseline) {
        this.files = files;
        this.baseline = baseline;
    }

    /**
     * Reads the files of a folder and its subfolders, in UTF-8.
     *
     * @throws IOException if there is none, two have one version, or an {@code .sql} file has another name
     */
    public static Migrations in(Path folder) throws IOException {
        return of(read(folder), folder.toString());
    }

    /** As {@link #in}, for a folder of resources, such as {@code db/migration}, also in a jar. */
    public static Migrations onClassPath(String folder) throws IOException {
        ClassLoader loader = Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), Migrations.class.getClassLoader());
        List<Migration> found = new ArrayList<>();
        for (URL place : Collections.list(loader.getResources(folder.replaceAll("^/|/$", "")))) {
            found.addAll(
                    place.openConnection() instanceof JarURLConnection jar
                            ? read(jar)
                            : read(Path.of(URI.create(place.toString()))));
        }
        return of(found, folder + " on the class path");
    }

    private static List<Migration> read(Path folder) throws IOException {
        List<Migration> found = new ArrayList<>();
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : all.filter(each -> isSql(each.toString())).toList()) {
                found.add(decode(file.getFileName().toString(), Files.readAllBytes(file)));
            }
        }
        return found;
    }

    private static List<Migration> read(JarURLConnection folder) throws IOException {
        List<Migration> found = new ArrayList<>();
        String prefix = folder.getEntryName().replaceFirst("/?$", "/");
        // Without the cache, closing the jar affects no class loader.
        folder.setUseCaches(false);
        try (JarFile jar = folder.getJarFile()) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                String name = entry.getName();
                if (name.startsWith(prefix) && isSql(name)) {
                    byte[] content = jar.getInputStream(entry).readAllBytes();
                    found.add(decode(name.substring(name.lastIndexOf('/') + 1), content));
                }
            }
        }
        return found;
    }

    private static boolean isSql(String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(".sql");
    }

    private static Migration decode(String name, byte[] content) throws IOException {
        try {
            CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content));
            return new Migration(name, text.toString().replaceFirst("^\uFEFF", ""));
        } catch (CharacterCodingException e) {
            throw new IOException("the migration " + name + " is not in UTF-8; save it so", e);
        }
    }

    private static Migrations of(List<Migration> found, String place) throws IOException {
        NavigableSet<Migration> sorted = new TreeSet<>(Migration.ORDER);
        for (Migration file : new LinkedHashSet<>(found)) {
            // Flyway's files for undoing run only on request, and an editor's are hidden.
            if (file.script().matches("U\\d.*|\\..*")) {
                continue;
            }
            if (!Migration.NAME.matcher(file.script()).matches()) {
                throw new IOException(file.script()
                        + " in "
                        + place
                        + " is not named like V1__create_users.sql or R__views.sql; rename it, or move it away");
            }
            for (Migration other : sorted) {
                if (file.isSameAs(other)) {
                    throw new IOException(other.script()
                            + " and "
                            + file.script()
                            + " in "
                            + place
                            + " are the same migration; give one a version of its own");
                }
            }
            sorted.add(file);
        }
        if (sorted.isEmpty()) {
            throw new IOException(place + " has no migration, such as V1__create_users.sql");
        }
        return new Migrations(List.copyOf(sorted), "");
    }

    /**
     * Returns a copy for an existing database that has tables, but no record of migrations. The files up to this
     * version count as applied there. An empty database runs them all.
     *
     * @param version such as {@code 5} or {@code 1.2}; {@code 0} if it has none of the files
     */
    public Migrations withBaseline(String version) {
        return new Migrations(files, checked(version));
    }

    /**
     * Whether the database has had the migration of this version. A command or a query asks this during a rolling
     * upgrade, when it has the file before the database does.
     */
    public static boolean hasRun(Connection connection, String version) throws SQLException {
        return SchemaHistory.of(connection).contains(checked(version));
    }

    private static String checked(String version) {
        if (!version.matches(Migration.VERSION)) {
            throw new IllegalArgumentException(
                    "the version of a migration looks like 5 or 1.2, and not like '" + version + "'");
        }
        return version.replace('_', '.');
    }

    /** @throws SQLException if the files do not fit the database's history; it says why */
    void requireFit(Connection connection) throws SQLException {
        if (!files.isEmpty()) {
            SchemaHistory history = SchemaHistory.of(connection).assuming(baseline);
            for (Migration file : files) {
                history.require(file);
            }
        }
    }

    List<Migration> lackedBy(Connection connection) throws SQLException {
        return files.isEmpty()
                ? files
                : files.stream()
                        .filter(SchemaHistory.of(connection).assuming(baseline)::lacks)
                        .toList();
    }

    List<Migration> files() {
        return files;
    }

    String baseline() {
        return baseline;
    }
}
