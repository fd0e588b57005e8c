package io.quorate.support.net;

import io.quorate.support.ThreadSet;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Looks up host names, and keeps the last good answer for each. A lookup has a thread of its own, since it can neither
 * be limited in time nor interrupted, and each name has at most one lookup at a time. Thread-safe; only {@link #close}
 * blocks. Internal.
 *
 * @hidden
 */
public final class HostLookups implements AutoCloseable {

    /**
     * A name service, which may block. Internal.
     *
     * @hidden
     */
    @FunctionalInterface
    public interface Source {
        List<InetAddress> lookUp(String host) throws UnknownHostException;
    }

    private static final Source SYSTEM = host -> List.of(InetAddress.getAllByName(host));
    private static final HostLookups OF_CLIENTS = new HostLookups(SYSTEM);
    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    /** The most names whose addresses are kept. */
    static final int NAMES_MAX = 1_024;

    /** Enough for a lookup that the machine answers by itself. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(200);

    /** A lookup in progress. */
    private record Lookup(long startNanos, Set<Runnable> listeners) {}

    private final Source source;
    private final ThreadSet threads = new ThreadSet(HostLookups.class.getClassLoader());

    // Guarded by this.
    private final Map<String, Lookup> running = new HashMap<>();

    /** The last good answers, the least recently used first. */
    private final Map<String, List<InetAddress>> answers = new LinkedHashMap<>(16, 0.75f, true);

    public HostLookups(Source source) {
        this.source = source;
    }

    /** The lookups that all clients of this process share. They are never closed. */
    public static HostLookups ofClients() {
        return OF_CLIENTS;
    }

    /** Whether a host is a name, rather than an IP address. */
    public static boolean isName(String host) {
        return !IP_ADDRESS.matcher(host).matches();
    }

    /** Starts to look up a host, unless that is in progress. */
    public synchronized void lookUp(String host) {
        if (!running.containsKey(host)) {
            threads.factory("name-lookup").newThread(() -> run(host)).start();
            running.put(host, new Lookup(System.nanoTime(), new LinkedHashSet<>()));
        }
    }

    /**
     * Like {@link #lookUp(String)}, and runs a listener when that lookup has ended.
     *
     * @return when the lookup has begun
     */
    public synchronized long lookUp(String host, Runnable listener) {
        lookUp(host);
        Lookup lookup = Objects.requireNonNull(running.get(host));
        lookup.listeners.add(listener);
        return lookup.startNanos;
    }

    /** Runs a listener once the lookup in progress has ended, or at once if there is none. */
    void afterLookup(String host, Runnable listener) {
        synchronized (this) {
            Lookup lookup = running.get(host);
            if (lookup != null) {
                lookup.listeners.add(listener);
                return;
            }
        }
        listener.run();
    }

    /** Removes a listener, so that a lookup that never ends holds nothing. */
    synchronized void forget(String host, Runnable listener) {
        Lookup lookup = running.get(host);
        if (lookup != null) {
            lookup.listeners.remove(listener);
        }
    }

    /** The last good answer for a host; empty if there was none. */
    public synchronized List<InetAddress> addresses(String host) {
        return answers.getOrDefault(host, List.of());
    }

    /** Whether a host has no address yet, and its lookup is in progress. */
    public synchronized boolean isUnanswered(String host) {
        return running.containsKey(host) && !answers.containsKey(host);
    }

    private void run(String host) {
        List<InetAddress> found = List.of();
        try {
            found = List.copyOf((isName(host) ? source : SYSTEM).lookUp(host));
        } catch (UnknownHostException e) {
            // The JDK reports a failed name server in the same way, so the last answer stays.
        } finally {
            end(host, found).forEach(Runnable::run);
        }
    }

    private synchronized Set<Runnable> end(String host, List<InetAddress> found) {
        if (!found.isEmpty()) {
            answers.put(host, found);
        }
        if (answers.size() > NAMES_MAX) {
            answers.remove(answers.keySet().iterator().next());
        }
        return Objects.requireNonNull(running.remove(host)).listeners;
    }

    /** Waits a moment for the lookups in progress. One that hangs ends by itself later. */
    @Override
    public void close() {
        threads.interrupt();
        threads.awaitExit(CLOSE_TIMEOUT);
    }
}
