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
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiConstructor;
import japicmp.model.JApiField;
import japicmp.model.JApiMethod;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javassist.CtClass;
import javassist.Modifier;
import javassist.NotFoundException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * japicmp compares what the manual of the last release shows of the Java API with this build, for
 * compiled programs and for sources. A break passes only if the changelog names it.
 */
@Tag("slow")
class ReleasedApiIT {

    /**
     * @param name that of the member, or the simple name of the type
     */
    record Break(String type, String name, JApiCompatibilityChangeType change) {}

    @Test
    void whatTheLastReleasesManualShowsIsNeitherGoneNorChanged() throws Exception {
        Path released = Release.last().checkout();
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.getClassPathEntries()
                .addAll(
                        List.of(
                                System.getProperty("java.class.path")
                                        .split(File.pathSeparator, -1)));
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        ShownApi shown = new ShownApi(released);
        List<JApiClass> all =
                new JarArchiveComparator(options)
                        .compare(jarsIn(released), jarsIn(Checkout.root())).stream()
                                .filter(type -> type.getOldClass().isPresent())
                                .filter(ReleasedApiIT::isVisible)
                                .toList();
        shown.addReturned(all.stream().flatMap(type -> returnedBy(type, shown)).toList());
        List<JApiClass> promised =
                all.stream().filter(type -> shown.has(type.getFullyQualifiedName())).toList();
        String changelog = Files.readString(Checkout.root().resolve("CHANGELOG.md"));
        Set<String> announced =
                ShownApi.namesInPage(
                        changelog.substring(0, changelog.indexOf("\n## " + Release.last())));

        assertThat(promised)
                .extracting(JApiClass::getFullyQualifiedName)
                .contains(
                        "io.quorate.api.Replica",
                        "io.quorate.api.GroupContext",
                        "io.quorate.kv.client.KvClient",
                        "io.quorate.testkit.engine.EngineTck");
        assertThat(
                        promised.stream()
                                .flatMap(type -> breaks(type, shown))
                                .filter(found -> !announced.contains(found.name)))
                .as("breaks whose names are in no upgrade step of the changelog")
                .isEmpty();
    }

    private static List<JApiCmpArchive> jarsIn(Path checkout) throws IOException {
        List<JApiCmpArchive> jars = new ArrayList<>();
        for (Map.Entry<String, Path> module : Checkout.modules(checkout).entrySet()) {
            Path target = module.getValue().resolve("target");
            if (Files.isDirectory(module.getValue().resolve("src/main/java"))
                    && Files.isDirectory(target)) {
                try (Stream<Path> files = Files.list(target)) {
                    files.filter(file ->
                                    file.getFileName()
                                            .toString()
                                            .matches(
                                                    module.getKey() + "-[0-9.]+(-SNAPSHOT)?\\.jar"))
                            .forEach(jar -> jars.add(new JApiCmpArchive(jar.toFile(), "")));
                }
            }
        }
        return jars;
    }

    private static Stream<String> returnedBy(JApiClass type, ShownApi shown) {
        return type.getMethods().stream()
                .filter(method -> !wasHidden(method))
                .filter(method -> shown.has(type.getFullyQualifiedName(), method.getName()))
                .map(method -> method.getReturnType().getOldReturnType());
    }

    private static Stream<Break> breaks(JApiClass type, ShownApi shown) {
        String name = type.getFullyQualifiedName();
        String simpleName = ShownApi.simpleNameOf(name);
        List<Break> found = new ArrayList<>();
        describe(name, simpleName, type, found);
        if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
            return found.stream();
        }
        for (JApiField field : type.getFields()) {
            if (shown.has(name, field.getName())) {
                describe(name, field.getName(), field, found);
            }
        }
        for (JApiConstructor constructor : type.getConstructors()) {
            if (shown.isConstructed(name) && !wasHidden(constructor)) {
                describe(name, simpleName, constructor, found);
            }
        }
        for (JApiMethod method : type.getMethods()) {
            // A new method can break only a class that implements the type.
            boolean matters =
                    method.getChangeStatus() == JApiChangeStatus.NEW
                            ? shown.isImplemented(name)
                            : shown.hasMethod(name, method.getName(), method.getParameters().size())
                                    && !wasHidden(method);
            if (matters) {
                describe(name, method.getName(), method, found);
            }
        }
        return found.stream();
    }

    private static boolean wasHidden(JApiBehavior call) {
        return call.getAccessModifier()
                .getOldModifier()
                .filter(old ->
                        old == AccessModifier.PRIVATE || old == AccessModifier.PACKAGE_PROTECTED)
                .isPresent();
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

    private static void describe(
            String type, String name, JApiCompatibility part, List<Break> found) {
        part.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                .forEach(change -> found.add(new Break(type, name, change.getType())));
    }
}
