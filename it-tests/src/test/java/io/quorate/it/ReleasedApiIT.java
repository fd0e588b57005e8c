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
import japicmp.model.JApiImplementedInterface;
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
import javassist.CtConstructor;
import javassist.Modifier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * japicmp compares the types of {@code docs/api.txt} with those of the last release, for compiled programs and for
 * sources, whichever jars they are in. A break of a member that the release's manual shows passes only if the changelog
 * names it.
 */
@Tag("slow")
class ReleasedApiIT {

    /**
     * What {@link ShownApi} takes for shown because of its name, although the last release's manual shows only another
     * overload, or a member of another type. Each entry is the {@link Break#part} that the failure prints. Empty this
     * set with each release.
     */
    private static final Set<String> NOT_SHOWN = Set.of();

    private static final Set<JApiCompatibilityChangeType> BREAKS_ONLY_SUBCLASSES = Set.of(
            JApiCompatibilityChangeType.CLASS_NOW_ABSTRACT,
            JApiCompatibilityChangeType.CLASS_NOW_NOT_EXTENDABLE,
            JApiCompatibilityChangeType.METHOD_NOW_ABSTRACT,
            JApiCompatibilityChangeType.METHOD_NOW_FINAL,
            JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_TO_CLASS,
            JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_SUPERCLASS,
            JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE);

    /**
     * @param name that of the member, or the simple name of the type
     * @param part the type, its field as {@code Type#name}, or its method or constructor with the number of parameters,
     *     as {@code Type#name/2} and {@code Type#new/2}
     */
    record Break(String name, String part, JApiCompatibilityChangeType change) {}

    @Test
    void whatTheLastReleasesManualShowsIsNeitherGoneNorChanged() throws Exception {
        Path released = Release.last().checkout();
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.getClassPathEntries()
                .addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)));
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        PromisedApi api = new PromisedApi();
        ShownApi shown = new ShownApi(released);
        List<JApiClass> promised = new JarArchiveComparator(options)
                .compare(jarsIn(released), jarsIn(Checkout.root())).stream()
                        .filter(type -> type.getOldClass().isPresent())
                        .filter(type -> api.types().contains(type.getFullyQualifiedName()))
                        .toList();
        shown.addReturned(
                promised.stream().flatMap(type -> returnedBy(type, shown)).toList());
        String changelog = Files.readString(Checkout.root().resolve("CHANGELOG.md"));
        Set<String> announced =
                ShownApi.namesInPage(changelog.substring(0, changelog.indexOf("\n## " + Release.last())));

        assertThat(promised)
                .extracting(JApiClass::getFullyQualifiedName)
                .contains(
                        "io.quorate.api.Replica",
                        "io.quorate.api.GroupContext",
                        "io.quorate.kv.client.KvClient",
                        "io.quorate.testkit.engine.EngineTck");
        assertThat(shown.typesMissingIn(api))
                .filteredOn(type -> !announced.contains(ShownApi.simpleNameOf(type)))
                .as("types that the release's manual shows, and that docs/api.txt lacks")
                .isEmpty();
        assertThat(promised.stream()
                        .flatMap(type -> breaks(type, api, shown))
                        .filter(found -> !NOT_SHOWN.contains(found.part))
                        .filter(found -> !announced.contains(found.name)))
                .as("breaks whose names are in no upgrade step of the changelog")
                .isEmpty();
    }

    private static List<JApiCmpArchive> jarsIn(Path checkout) throws IOException {
        List<JApiCmpArchive> jars = new ArrayList<>();
        for (Map.Entry<String, Path> module : Checkout.modules(checkout).entrySet()) {
            Path target = module.getValue().resolve("target");
            if (Files.isDirectory(module.getValue().resolve("src/main/java")) && Files.isDirectory(target)) {
                try (Stream<Path> files = Files.list(target)) {
                    files.filter(file -> file.getFileName()
                                    .toString()
                                    .matches(module.getKey() + "-[0-9.]+(-SNAPSHOT)?\\.jar"))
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

    private static Stream<Break> breaks(JApiClass type, PromisedApi api, ShownApi shown) {
        String name = type.getFullyQualifiedName();
        String simpleName = ShownApi.simpleNameOf(name);
        List<Break> found = new ArrayList<>();
        describe(simpleName, name, type, found);
        if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
            return found.stream();
        }
        found.removeIf(each -> !affectsPrograms(each.change, type, api));
        for (JApiField field : type.getFields()) {
            if (api.has(name, field.getName()) && shown.hasField(name, field.getName())) {
                describe(field.getName(), name + "#" + field.getName(), field, found);
            }
        }
        for (JApiConstructor constructor : type.getConstructors()) {
            int parameters = constructor.getParameters().size();
            if (api.has(name, "new") && shown.hasConstructor(name, parameters) && !wasHidden(constructor)) {
                describe(simpleName, name + "#new/" + parameters, constructor, found);
            }
        }
        for (JApiMethod method : type.getMethods()) {
            int parameters = method.getParameters().size();
            // A new method can break only a class that implements the type.
            boolean matters = method.getChangeStatus() == JApiChangeStatus.NEW
                    ? shown.isImplemented(name)
                    : api.has(name, method.getName())
                            && shown.hasMethod(name, method.getName(), parameters)
                            && !wasHidden(method);
            if (matters) {
                String part = name + "#" + method.getName() + "/" + parameters;
                describe(method.getName(), part, method, found);
            }
        }
        if (wasOnlyCalled(type)) {
            found.removeIf(each -> BREAKS_ONLY_SUBCLASSES.contains(each.change));
        }
        return found.stream();
    }

    /** Whether a change of the type itself matters. Losing an unlisted interface does not. */
    private static boolean affectsPrograms(JApiCompatibilityChangeType change, JApiClass type, PromisedApi api) {
        return switch (change) {
            case INTERFACE_REMOVED ->
                type.getInterfaces().stream()
                        .filter(each -> each.getChangeStatus() == JApiChangeStatus.REMOVED)
                        .map(JApiImplementedInterface::getFullyQualifiedName)
                        .anyMatch(each -> api.has(each) || !each.startsWith("io.quorate."));
            // The listed supertype reports its own change, if the manual shows that member.
            case METHOD_REMOVED_IN_SUPERCLASS, FIELD_REMOVED_IN_SUPERCLASS ->
                type.getSuperclass().getOldSuperclassName().filter(api::has).isEmpty();
            default -> true;
        };
    }

    /** Whether the class had no constructor with which programs could create or extend it. */
    private static boolean wasOnlyCalled(JApiClass type) {
        CtClass old = type.getOldClass().orElseThrow();
        return !old.isInterface()
                && Stream.of(old.getDeclaredConstructors())
                        .mapToInt(CtConstructor::getModifiers)
                        .noneMatch(each -> Modifier.isPublic(each) || Modifier.isProtected(each));
    }

    private static boolean wasHidden(JApiBehavior call) {
        return call.getAccessModifier()
                .getOldModifier()
                .filter(old -> old == AccessModifier.PRIVATE || old == AccessModifier.PACKAGE_PROTECTED)
                .isPresent();
    }

    private static void describe(String name, String part, JApiCompatibility changed, List<Break> found) {
        changed.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                .forEach(change -> found.add(new Break(name, part, change.getType())));
    }
}
