package io.quorate.support.library;

import io.quorate.api.SettingProblem;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * Finds the libraries that are too old for a part, or missing. Internal.
 *
 * <p>A library is judged by whether it has what the part needs, never by its version number, which a repackaged jar
 * does not tell. The number only serves the message.
 */
public final class LibraryCheck {

    private final String part;
    private final Class<?> user;
    private final boolean isShaded;
    private final Set<SettingProblem> problems = new LinkedHashSet<>();

    private LibraryCheck(String part, Class<?> user, boolean isShaded) {
        this.part = part;
        this.user = user;
        this.isShaded = isShaded;
    }

    /**
     * @param part what needs the libraries, such as {@code the client protocol grpc}
     * @param user a class of that part, whose loader finds them
     */
    public static LibraryCheck of(String part, Class<?> user) {
        return new LibraryCheck(part, user, false);
    }

    /** Like {@link #of}, for a part that {@code quorate-shaded} has too. */
    public static LibraryCheck ofShadedPart(String part, Class<?> user) {
        return new LibraryCheck(part, user, true);
    }

    /**
     * Notes a problem if the probe fails to link.
     *
     * @param probe uses or looks up the newest thing that the part needs of the library. It must be a lambda, since a
     *     method reference would be linked before this method is called
     */
    public LibraryCheck needs(Library library, Callable<?> probe) {
        try {
            probe.call();
        } catch (LinkageError | ReflectiveOperationException e) {
            problems.add(tooOld(library));
        } catch (Exception e) {
            // The library has what was asked for. The part itself reports any other failure.
        }
        return this;
    }

    /** Checks what gRPC itself needs: overloads of Guava, and a constructor of Netty's pool. */
    public LibraryCheck needsWhatGrpcNeeds() {
        Class<?> flag = boolean.class;
        Class<?> number = int.class;
        return needs(
                        Library.GUAVA,
                        () -> load("com.google.common.base.Preconditions")
                                .getMethod("checkState", flag, String.class, Object.class))
                .needs(
                        Library.NETTY,
                        () -> load("io.netty.buffer.PooledByteBufAllocator")
                                .getConstructor(flag, number, number, number, number, number, number, flag));
    }

    /**
     * Also checks what gRPC initializes for each outgoing connection. The BOM of an older Netty does not know the jar
     * with that class, which then keeps Quorate's version and fails to link.
     */
    public LibraryCheck needsWhatGrpcNeedsToConnect() {
        return needsWhatGrpcNeeds().needs(Library.NETTY, this::initializeEpoll);
    }

    /** Without that jar, gRPC uses NIO. */
    private boolean initializeEpoll() {
        try {
            Class.forName("io.netty.channel.epoll.AbstractEpollChannel", true, user.getClassLoader());
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    private Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(name, false, user.getClassLoader());
    }

    /** The problems so far. */
    public List<SettingProblem> problems() {
        return List.copyOf(problems);
    }

    /** @throws io.quorate.api.ConsensusException if there are problems; it names them all */
    public void enforce() {
        SettingProblem.refuse(problems());
    }

    private SettingProblem tooOld(Library library) {
        String otherWay = isShaded && library.isRelocated()
                ? ", or depend on io.quorate:quorate-shaded, which brings a relocated copy"
                : "";
        return new SettingProblem(
                library.title(),
                "%s or later is needed by %s, but the application has %s; upgrade it%s"
                        .formatted(library.oldest(), part, library.found(user), otherWay));
    }
}
