package io.quorate.api;

import io.quorate.api.internal.TypedText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The providers of one kind that are on the class path or module path, by name.
 *
 * <p>Invariant: no two have the same name. Nothing is ever chosen by order or priority.
 */
public final class Providers<P extends Provider> {

    /** For each type, the classes that implement it within its own class loader. */
    private static final ClassValue<List<? extends ServiceLoader.Provider<?>>> CLASSES = new ClassValue<>() {
        @Override
        protected List<? extends ServiceLoader.Provider<?>> computeValue(Class<?> type) {
            return ServiceLoader.load(type, type.getClassLoader()).stream().toList();
        }
    };

    private final String kind;
    private final TreeMap<String, P> byName = new TreeMap<>();

    private Providers(String kind) {
        this.kind = kind;
    }

    /** The available engines. */
    public static Providers<EngineProvider> engines() {
        return ofType("engine", EngineProvider.class);
    }

    /** The available transports. */
    public static Providers<TransportProvider> transports() {
        return ofType("transport", TransportProvider.class);
    }

    /** The available storages. */
    public static Providers<StorageProvider> storages() {
        return ofType("storage", StorageProvider.class);
    }

    /** The available checkpoint formats. */
    public static Providers<CheckpointFormat> checkpointFormats() {
        return ofType("checkpoint format", CheckpointFormat.class);
    }

    /**
     * Creates the providers of a type that {@link #services} finds. Internal.
     *
     * @throws ConsensusException as {@link #load(String, ServiceLoader)} does
     * @hidden
     */
    public static <P extends Provider> Providers<P> ofType(String kind, Class<P> type) {
        return collect(kind, () -> services(type).iterator());
    }

    /**
     * Creates the services of a type that Quorate's own class loader finds, and those that the thread's context class
     * loader adds. In a plugin, or on a thread of the host, only the first knows Quorate. Internal.
     *
     * @hidden
     */
    public static <S> Stream<S> services(Class<S> type) {
        Providers.class.getModule().addUses(type);
        // By name: a loader that reloads an application has its own copies of the same classes.
        Map<String, ServiceLoader.Provider<?>> found = new LinkedHashMap<>();
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        if (mayAdd(context, type)) {
            ServiceLoader.load(type, context).stream()
                    .forEach(each -> found.put(each.type().getName(), each));
        }
        CLASSES.get(type).forEach(each -> found.putIfAbsent(each.type().getName(), each));
        return found.values().stream().map(each -> type.cast(each.get()));
    }

    /** The services of a host that has its own copy of Quorate are of no use to this one. */
    private static boolean mayAdd(@Nullable ClassLoader context, Class<?> type) {
        try {
            return context != null
                    && !context.equals(type.getClassLoader())
                    && Class.forName(type.getName(), false, context).equals(type);
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    /**
     * Collects the providers that {@code loader} finds.
     *
     * @param kind the kind of these providers, for messages
     * @throws ConsensusException with {@link ConsensusError.Invalid} if two providers have the same name, a name is not
     *     a lower-case word, or a provider cannot be loaded; the message names the class
     */
    public static <P extends Provider> Providers<P> load(String kind, ServiceLoader<P> loader) {
        return collect(kind, loader);
    }

    private static <P extends Provider> Providers<P> collect(String kind, Iterable<P> providers) {
        Providers<P> found = new Providers<>(kind);
        try {
            providers.forEach(found::add);
        } catch (ServiceConfigurationError | LinkageError e) {
            throw new ConsensusException(
                    new ConsensusError.Invalid("a provider of kind " + kind + " cannot be loaded: " + e.getMessage()),
                    e);
        }
        return found;
    }

    /**
     * The union of these providers and {@code others}.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if two providers have the same name
     */
    public Providers<P> and(Providers<? extends P> others) {
        Providers<P> all = new Providers<>(kind);
        byName.values().forEach(all::add);
        others.byName.values().forEach(all::add);
        return all;
    }

    private void add(P provider) {
        String name = provider.name();
        if (!name.matches("[a-z][a-z0-9-]*")) {
            throw invalid(kind + " '" + name + "' of " + provider.getClass().getName() + " is not a lower-case word");
        }
        P other = byName.putIfAbsent(name, provider);
        if (other != null) {
            throw invalid("two providers of "
                    + kind
                    + " '"
                    + name
                    + "': "
                    + other.getClass().getName()
                    + " and "
                    + provider.getClass().getName());
        }
    }

    /** The names of all providers, in alphabetical order. */
    public List<String> names() {
        return List.copyOf(byName.keySet());
    }

    /** All providers, in the order of their names. */
    public List<P> all() {
        return List.copyOf(byName.values());
    }

    /** The provider of this name, in any letter case, if there is one. */
    public Optional<P> find(String name) {
        return Optional.ofNullable(byName.get(TypedText.word(name)));
    }

    /**
     * The provider of this name, in any letter case.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if there is none; the message lists the available
     *     ones
     */
    public P named(String name) {
        P provider = find(name).orElse(null);
        if (provider == null) {
            throw invalid("unknown " + kind + " '" + name + "'; on the class path: " + described() + fatJarHint());
        }
        return provider;
    }

    private String described() {
        List<String> names = new ArrayList<>(byName.keySet());
        return names.isEmpty() ? "none" : names.stream().collect(Collectors.joining(", "));
    }

    /** By default, a fat jar keeps only one module's service file of each name. */
    private String fatJarHint() {
        return byName.values().stream().map(Object::getClass).anyMatch(Providers::isMergedWithApi)
                ? "; if this fat jar has its module, merge the files in META-INF/services, as Maven Shade's ServicesResourceTransformer does"
                : "";
    }

    private static boolean isMergedWithApi(Class<?> type) {
        return !type.getPackageName().equals(Providers.class.getPackageName())
                && type.getProtectionDomain().equals(Providers.class.getProtectionDomain());
    }

    private static ConsensusException invalid(String message) {
        return new ConsensusError.Invalid(message).asException();
    }
}
