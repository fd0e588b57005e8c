package io.quorate.bench.engine;

import com.google.common.io.Closer;
import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.BenchmarkWorkload;
import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.VersionedStateMachine;
import io.quorate.bench.cluster.TemporaryFolder;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The user's {@link BenchmarkWorkload}. Its fields travel to child JVMs as JSON. The methods throw
 * {@link IllegalStateException} if the user's code fails.
 */
final class UserWorkload {

    private static final int SAMPLED_COMMANDS = 1_000;
    private static final int APPLIED_COMMANDS = 50;

    private final WorkloadPath path;
    private final String className;

    /** One for all clusters of a JVM, so that the user's code stays compiled. */
    private transient @Nullable ClassLoader loader;

    private UserWorkload(WorkloadPath path, String className) {
        this.path = path;
        this.className = className;
    }

    /**
     * @param className null for the only one in {@code entries}
     * @throws IllegalArgumentException if there is not exactly one
     */
    static UserWorkload find(List<Path> entries, @Nullable String className) throws IOException {
        WorkloadPath path = WorkloadPath.of(entries);
        return new UserWorkload(path, className == null ? path.onlyWorkload() : className);
    }

    String className() {
        return className;
    }

    /** Creates a state machine and its folder. The closer closes it. */
    StateMachine newStateMachine(Path folder, Closer closer) throws IOException {
        Files.createDirectories(folder);
        BenchmarkWorkload<?> workload = newInstance();
        StateMachine machine = call("newStateMachine", () -> workload.newStateMachine(folder));
        closer.register(machine::close);
        return machine;
    }

    /**
     * A new source of encoded commands, which any thread may call.
     *
     * @param folder for a state machine that only encodes
     */
    Supplier<Bytes> commands(Path folder, Closer closer) throws IOException {
        StateMachine encoder = newStateMachine(folder, closer);
        BenchmarkWorkload<?> workload = newInstance();
        Random random = new Random(1);
        return () -> {
            synchronized (workload) {
                return call("nextCommand", () -> encode(encoder, workload.nextCommand(random)));
            }
        };
    }

    /** The mean size of a command. Drawing and applying some also finds a missing library before a long run. */
    int meanCommandBytes(Path parent) throws IOException {
        try (Closer closer = Closer.create()) {
            Path folder = TemporaryFolder.create(parent, closer);
            Supplier<Bytes> commands = commands(folder.resolve("encoder"), closer);
            StateMachine machine = newStateMachine(folder.resolve("trial"), closer);
            // One with a version needs its replica.
            boolean isAlone =
                    !(machine instanceof VersionedStateMachine versioned) || versioned.stateMachineVersion() == 0;
            long bytes = 0;
            for (int position = 1; position <= SAMPLED_COMMANDS; position++) {
                Decision decision = new Decision(position, 1, commands.get());
                bytes += decision.command().size();
                if (isAlone && position <= APPLIED_COMMANDS) {
                    call("the state machine", () -> machine.apply(List.of(decision)));
                }
            }
            return (int) Math.max(1, bytes / SAMPLED_COMMANDS);
        }
    }

    // The codec throws if the command has another type.
    @SuppressWarnings("unchecked")
    private static Bytes encode(StateMachine machine, Object command) {
        if (machine instanceof AbstractTypedStateMachine<?, ?> typed) {
            return ((AbstractTypedStateMachine<Object, ?>) typed).encodeCommand(command);
        }
        if (command instanceof Bytes bytes) {
            return bytes;
        }
        throw new IllegalStateException("the state machine is no TypedStateMachine, so its commands must be Bytes");
    }

    private BenchmarkWorkload<?> newInstance() {
        Class<?> type;
        try {
            type = Class.forName(className, false, loader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(
                    "there is no class "
                            + className
                            + (path.mentions().isEmpty()
                                    ? "; name its jar with --workload"
                                    : "; --workload has " + String.join(", ", path.mentions())),
                    e);
        } catch (LinkageError e) {
            throw new IllegalStateException("the workload " + className + " cannot be loaded: " + explain(e), e);
        }
        if (!BenchmarkWorkload.class.isAssignableFrom(type)) {
            throw new IllegalStateException(className + " does not implement BenchmarkWorkload");
        }
        return call("the constructor without parameters", () -> {
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return (BenchmarkWorkload<?>) constructor.newInstance();
        });
    }

    private synchronized ClassLoader loader() {
        if (loader == null) {
            loader = path.newLoader();
        }
        return loader;
    }

    /** Runs the user's code. It may look for services, as JDBC does for its drivers. */
    private <T> T call(String what, Callable<T> code) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader());
        try {
            return Objects.requireNonNull(code.call(), "it has returned null");
        } catch (Exception | LinkageError e) {
            Throwable cause = e instanceof InvocationTargetException call ? call.getTargetException() : e;
            throw new IllegalStateException(what + " of " + className + " has failed: " + explain(cause), cause);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static String explain(Throwable failure) {
        if (failure instanceof UnsupportedClassVersionError) {
            return "it needs a newer Java than " + Runtime.version().feature() + "; set JAVA_HOME";
        }
        return failure instanceof NoClassDefFoundError
                ? failure + "; add its jar, or the folder of your dependencies, to --workload"
                : failure.toString();
    }
}
