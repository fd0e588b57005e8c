package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Checkout;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiConstructor;
import japicmp.model.JApiField;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javassist.CtClass;
import javassist.Modifier;
import javassist.NotFoundException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * japicmp compares the Java API with that of the last release, for compiled programs and for
 * sources. The release's own Javadoc says what is internal, so nothing can be made so afterwards.
 */
@Tag("slow")
class ReleasedApiIT {

    /** The classes that {@code docs/VERSIONS.md} promises, unless they are internal. */
    private static final Pattern PROMISED =
            Pattern.compile(
                    """
                    (?x) io\\.quorate\\.(
                        api\\.(?!library\\.|AdminPortProvider|ReplicaRuntime).*
                      | runtime(\\.(core|generation|host|node|repair|session|storage))?\\.[A-Z].*
                      | runtime\\.restore\\.Backups(\\$.*)?
                      | kv(\\.(client|grpc|thrift|protocol|protocol\\.batch|health|v1|program|state|rocksdb))?\\.[A-Z].*
                      | (admin\\.v1|transport|spring|micrometer)\\..*
                      | bench\\.Bench
                      | testkit\\.(?!people\\.|skew\\.).*
                    )""");

    @Test
    void nothingThatTheLastReleasePromisedIsGoneOrChanged() throws Exception {
        Path released = Release.last().checkout();
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.getClassPathEntries()
                .addAll(
                        List.of(
                                System.getProperty("java.class.path")
                                        .split(File.pathSeparator, -1)));
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        List<JApiClass> promised =
                new JarArchiveComparator(options)
                        .compare(jarsIn(released), jarsIn(Checkout.root())).stream()
                                .filter(type -> type.getOldClass().isPresent())
                                .filter(
                                        type ->
                                                PROMISED.matcher(type.getFullyQualifiedName())
                                                        .matches())
                                .toList();
        InternalMarks marks = new InternalMarks(Checkout.modules(released).values());

        assertThat(promised)
                .extracting(JApiClass::getFullyQualifiedName)
                .contains(
                        "io.quorate.api.Replica",
                        "io.quorate.kv.client.KvClient",
                        "io.quorate.testkit.engine.EngineTck");
        assertThat(promised.stream().flatMap(type -> breaks(type, marks))).isEmpty();
    }

    private static List<JApiCmpArchive> jarsIn(Path checkout) throws IOException {
        List<JApiCmpArchive> jars = new ArrayList<>();
        for (Map.Entry<String, Path> module : Checkout.modules(checkout).entrySet()) {
            Path target = module.getValue().resolve("target");
            if (Files.isDirectory(module.getValue().resolve("src/main/java"))
                    && Files.isDirectory(target)) {
                try (Stream<Path> files = Files.list(target)) {
                    files.filter(
                                    file ->
                                            file.getFileName()
                                                    .toString()
                                                    .matches(
                                                            module.getKey()
                                                                    + "-[0-9.]+(-SNAPSHOT)?\\.jar"))
                            .forEach(jar -> jars.add(new JApiCmpArchive(jar.toFile(), "")));
                }
            }
        }
        return jars;
    }

    private static Stream<String> breaks(JApiClass type, InternalMarks marks) {
        String name = type.getFullyQualifiedName();
        if ((type.isBinaryCompatible() && type.isSourceCompatible())
                || !isVisible(type)
                || marks.cover(name)) {
            return Stream.empty();
        }
        List<String> found = new ArrayList<>();
        List<JApiCompatibility> parts = new ArrayList<>(List.of(type, type.getSuperclass()));
        parts.addAll(type.getInterfaces());
        parts.forEach(part -> describe(name, part, found));
        for (JApiField field : type.getFields()) {
            if (!marks.cover(name, field.getName())) {
                describe(name + "#" + field.getName(), field, found);
            }
        }
        for (JApiBehavior call :
                Stream.concat(type.getMethods().stream(), type.getConstructors().stream())
                        .toList()) {
            String member =
                    (call instanceof JApiConstructor ? "<init>" : call.getName())
                            + "/"
                            + call.getParameters().size();
            if (!marks.cover(name, member) && !isNewAccessor(name, call) && !wasHidden(call)) {
                describe(name + "#" + member, call, found);
            }
        }
        return found.stream();
    }

    private static boolean wasHidden(JApiBehavior call) {
        return call.getAccessModifier()
                .getOldModifier()
                .filter(
                        old ->
                                old == AccessModifier.PRIVATE
                                        || old == AccessModifier.PACKAGE_PROTECTED)
                .isPresent();
    }

    /** Protobuf adds these for a new field, to an interface that only its classes implement. */
    private static boolean isNewAccessor(String type, JApiBehavior call) {
        return type.endsWith("OrBuilder") && call.getChangeStatus() == JApiChangeStatus.NEW;
    }

    /** A class file calls a nested class public even if the class around it is not. */
    private static boolean isVisible(JApiClass type) {
        try {
            for (CtClass each = type.getOldClass().orElseThrow();
                    each != null;
                    each = each.getDeclaringClass()) {
                if (!Modifier.isPublic(each.getModifiers())
                        && !Modifier.isProtected(each.getModifiers())) {
                    return false;
                }
            }
            return true;
        } catch (NotFoundException e) {
            throw new AssertionError(e);
        }
    }

    private static void describe(String name, JApiCompatibility part, List<String> found) {
        part.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                .forEach(change -> found.add(name + ": " + change.getType()));
    }
}
