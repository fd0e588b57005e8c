package io.quorate.testkit.net;

import io.quorate.api.NameService;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A name service that a test controls: it can be slow, silent or outdated. Like a real lookup, a waiting one ignores
 * interrupts. Every method can be called by any thread.
 */
public final class FakeNameService implements NameService, AutoCloseable {

    private final Map<String, List<InetAddress>> names = new HashMap<>();
    private final Map<String, Integer> waiting = new HashMap<>();
    private long delayNanos;
    private long lookups;
    private int waitingMax;

    /** Creates a service that knows no name, and answers at once. */
    public FakeNameService() {}

    /** Gives a name these IP addresses. Without any, its lookups fail. */
    public synchronized void publish(String name, String... addresses) {
        List<InetAddress> parsed = new ArrayList<>();
        try {
            for (String address : addresses) {
                parsed.add(InetAddress.getByAddress(
                        name, InetAddress.getByName(address).getAddress()));
            }
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("no IP address: " + e.getMessage(), e);
        }
        names.put(name, List.copyOf(parsed));
    }

    /** Makes each lookup take this long, also those in progress. */
    public synchronized void delay(Duration delay) {
        delayNanos = delay.toNanos();
        notifyAll();
    }

    /** Answers no lookup until {@link #heal}. */
    public void silence() {
        delay(Duration.ofDays(365));
    }

    /** Answers all lookups at once, also those in progress. */
    public void heal() {
        delay(Duration.ZERO);
    }

    /** The number of lookups that have begun. */
    public synchronized long lookups() {
        return lookups;
    }

    /** The most lookups of one name that have waited at the same time. */
    public synchronized int waitingMax() {
        return waitingMax;
    }

    @Override
    public synchronized List<InetAddress> lookUp(String host) throws UnknownHostException {
        lookups++;
        waitingMax = Math.max(waitingMax, waiting.merge(host, 1, Integer::sum));
        awaitDelay();
        waiting.merge(host, -1, Integer::sum);
        List<InetAddress> addresses = names.getOrDefault(host, List.of());
        if (addresses.isEmpty()) {
            throw new UnknownHostException(host);
        }
        return addresses;
    }

    private synchronized void awaitDelay() {
        long start = System.nanoTime();
        boolean isInterrupted = false;
        for (long left = delayNanos; left > 0; left = start + delayNanos - System.nanoTime()) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Lets the waiting lookups end. */
    @Override
    public void close() {
        heal();
    }
}
