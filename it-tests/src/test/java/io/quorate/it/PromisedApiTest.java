package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Checkout;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** {@code docs/api.txt} has the types that the manual shows, and those in their signatures. */
class PromisedApiTest {

    private static final Pattern TYPE = Pattern.compile("io\\.quorate[a-z0-9.]*\\.[A-Z][\\w$]*");

    private final InternalMarks marks = new InternalMarks(Checkout.modules().values());
    private final PromisedApi api = new PromisedApi();

    PromisedApiTest() throws IOException {}

    @Test
    void guidesAndExamplesUseOnlyListedTypes() throws IOException {
        assertThat(new ShownApi(Checkout.root()).typesMissingIn(api))
                .as("types that a guide or example shows, and docs/api.txt lacks")
                .isEmpty();
    }

    @Test
    void listedTypesArePublicAndNotInternal() {
        assertThat(api.types())
                .filteredOn(name -> !exists(name) || !isVisible(load(name)) || marks.cover(name))
                .as("types in docs/api.txt that are gone, not public, or marked as internal")
                .isEmpty();
    }

    /** A signature with an internal type is internal itself, so it needs nothing of the list. */
    @Test
    void signaturesOfListedTypesNeedOnlyListedTypes() {
        Map<String, String> signatureByMissingType = new TreeMap<>();
        for (String listed :
                api.types().stream().filter(PromisedApiTest::exists).toList()) {
            for (String signature : signaturesOf(load(listed))) {
                List<String> used = TYPE.matcher(signature)
                        .results()
                        .map(MatchResult::group)
                        .toList();
                if (used.stream().noneMatch(marks::cover)) {
                    used.stream()
                            .filter(name -> !api.has(name) && isVisible(load(name)))
                            .forEach(name -> signatureByMissingType.put(name, signature));
                }
            }
        }
        assertThat(signatureByMissingType)
                .as("types to add to docs/api.txt, unless their signature is to be marked Internal")
                .isEmpty();
    }

    /** Includes what the type inherits from supertypes that programs cannot name. */
    private List<String> signaturesOf(Class<?> type) {
        String name = type.getName();
        List<String> signatures = new ArrayList<>();
        for (Method method : type.getDeclaredMethods()) {
            if (!method.isSynthetic()
                    && isOffered(name, method.getName(), method.getModifiers())
                    && !marks.cover(name, method.getName() + "/" + method.getParameterCount())) {
                signatures.add(method.toGenericString());
            }
        }
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (isOffered(name, "new", constructor.getModifiers())
                    && !marks.cover(name, "<init>/" + constructor.getParameterCount())) {
                signatures.add(constructor.toGenericString());
            }
        }
        for (Field field : type.getDeclaredFields()) {
            if (isOffered(name, field.getName(), field.getModifiers()) && !marks.cover(name, field.getName())) {
                signatures.add(field.toGenericString());
            }
        }
        if (!api.restricts(name)) {
            addRelatives(type, signatures);
        }
        return signatures;
    }

    private void addRelatives(Class<?> type, List<String> signatures) {
        String declaration = type.toGenericString();
        signatures.add(declaration + " within " + type.getDeclaringClass());
        signatures.add(declaration + " extends " + type.getGenericSuperclass());
        Arrays.stream(type.getGenericInterfaces())
                .forEach(parent -> signatures.add(declaration + " implements " + parent));
        if (type.isSealed()) {
            Arrays.stream(type.getPermittedSubclasses())
                    .forEach(child -> signatures.add(declaration + " permits " + child.getName()));
        }
        List<Class<?>> parents = new ArrayList<>(List.of(type.getInterfaces()));
        parents.add(type.getSuperclass());
        for (Class<?> parent : parents) {
            if (parent != null && !isVisible(parent)) {
                signatures.addAll(signaturesOf(parent));
            }
        }
    }

    private boolean isOffered(String type, String member, int modifiers) {
        return isVisible(modifiers) && (!api.restricts(type) || api.has(type, member));
    }

    private static boolean isVisible(Class<?> type) {
        Class<?> outer = type.getDeclaringClass();
        return isVisible(type.getModifiers()) && (outer == null || isVisible(outer));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static boolean exists(String name) {
        return PromisedApiTest.class.getResource("/" + name.replace('.', '/') + ".class") != null;
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, PromisedApiTest.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }
}
