package io.quorate.support.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Opens one connection to a host, by staggered attempts at all its addresses, as in RFC 8305. The first attempt that
 * succeeds wins, and the others are closed. It never blocks. Internal.
 *
 * <p>It waits a moment for a lookup, and then begins with the last good addresses. Those of a later answer join the
 * race. Its decisions are confined to one thread, the loop.
 *
 * @param <T> a connection
 * @hidden
 */
public final class AddressRace<T> {

    /** The wait for a lookup, and that between two attempts, unless the timeout is short. */
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final long HEAD_START_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LOOKUP_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The addresses to try. Internal.
     *
     * @param first tried one after the other, each without waiting for the end of those before
     * @param fallback tried once the first have failed, or have had a second
     * @param last tried in the same way, after the fallback
     * @hidden
     */
    public record Order(List<InetAddress> first, List<InetAddress> fallback, List<InetAddress> last) {

        /** The addresses of a name, as they are. */
        public static Order of(List<InetAddress> named) {
            return new Order(named, List.of(), List.of());
        }
    }

    private record Attempt<T>(InetAddress address, long startNanos, CompletableFuture<T> outcome) {}

    /** The next address, and how long after the start of the race its turn comes. */
    private record Turn(InetAddress address, long dueNanos) {}

    private final HostLookups lookups;
    private final String host;
    private final int port;
    private final long timeoutNanos;
    private final ScheduledExecutorService loop;
    private final Function<InetSocketAddress, CompletableFuture<T>> connect;
    private final Consumer<T> close;

    private final CompletableFuture<T> result = new CompletableFuture<>();
    private final AtomicReference<@Nullable InetAddress> winner = new AtomicReference<>();
    private final List<Attempt<T>> attempts = new CopyOnWriteArrayList<>();
    private final Runnable listener;
    private volatile @Nullable Future<?> timer;

    // Confined to the loop. Times count from the start of the race.
    private Function<List<InetAddress>, Order> ordering = Order::of;
    private long startNanos;
    private long lookupWaitNanos;
    private long nextLookupNanos;
    private boolean isStarted;
    private boolean hasLookupEnded;

    /**
     * Prepares a race.
     *
     * @param loop a single thread
     * @param connect begins an attempt, on the loop; it must end the attempt if its future is cancelled
     * @param close closes a connection that is not needed, on any thread
     */
    public AddressRace(
            HostLookups lookups,
            String host,
            int port,
            long timeoutNanos,
            ScheduledExecutorService loop,
            Function<InetSocketAddress, CompletableFuture<T>> connect,
            Consumer<T> close) {
        this.lookups = lookups;
        this.host = host;
        this.port = port;
        this.timeoutNanos = timeoutNanos;
        this.loop = loop;
        this.connect = connect;
        this.close = close;
        this.listener = () -> onLoop(this::onLookupEnded);
    }

    /**
     * Starts the race. Cancelling the future ends it. It fails with an {@link UnknownHostException} if the host has no
     * address, with a {@link SocketTimeoutException} if the time is over, or as one of the attempts did.
     */
    public CompletableFuture<T> start() {
        return start(Order::of);
    }

    /**
     * Like {@link #start()}, with an order of the caller's.
     *
     * @param order is given the addresses of the name before each decision, on the loop
     */
    public CompletableFuture<T> start(Function<List<InetAddress>, Order> order) {
        result.whenComplete((connection, failure) -> release());
        onLoop(() -> {
            ordering = order;
            startNanos = System.nanoTime();
            isStarted = true;
        });
        return result;
    }

    /** Asks for the order again, which has changed. */
    public void reconsider() {
        onLoop(() -> {});
    }

    /** The address of the connection; empty unless an attempt has won. */
    public Optional<InetAddress> winner() {
        return Optional.ofNullable(winner.get());
    }

    /**
     * Runs a callback if the winner is a last good address, which the lookup in progress turns out not to have. Call it
     * once the race is won.
     */
    public void whenOutdated(Runnable callback) {
        lookups.afterLookup(
                host,
                () -> winner().filter(won -> !lookups.addresses(host).contains(won))
                        .ifPresent(won -> callback.run()));
    }

    private void onLoop(Runnable change) {
        try {
            loop.execute(() -> advance(change));
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(e);
        }
    }

    private void advance(Runnable change) {
        try {
            change.run();
            if (isStarted && !result.isDone()) {
                cancelTimer();
                decide();
            }
        } catch (RuntimeException | Error e) {
            // For example, no thread can be started. The next race may succeed.
            result.completeExceptionally(e);
        }
        // Another thread may have ended the race meanwhile, and missed what was just begun.
        if (result.isDone()) {
            release();
        }
    }

    private void onLookupEnded() {
        hasLookupEnded = true;
        lookupWaitNanos = 0;
        nextLookupNanos = elapsedNanos() + LOOKUP_PAUSE_NANOS;
    }

    private void decide() {
        long now = elapsedNanos();
        if (now >= nextLookupNanos) {
            long began = lookups.lookUp(host, listener) - startNanos;
            lookupWaitNanos = hasLookupEnded ? 0 : began + stepNanos(1);
            nextLookupNanos = Long.MAX_VALUE;
        }
        Optional<Turn> next = next(ordering.apply(lookups.addresses(host)));
        boolean isLost = next.isEmpty() && allHaveFailed() && (hasLookupEnded || !attempts.isEmpty());
        if (isLost || now >= timeoutNanos) {
            result.completeExceptionally(failure());
        } else if (next.isPresent() && next.get().dueNanos <= now) {
            begin(next.get().address, now);
            reconsider();
        } else {
            long due = Math.min(nextLookupNanos, next.map(Turn::dueNanos).orElse(timeoutNanos));
            timer = loop.schedule(this::reconsider, Math.min(due, timeoutNanos) - now, TimeUnit.NANOSECONDS);
        }
    }

    private Optional<Turn> next(Order order) {
        boolean isIdle = allHaveFailed();
        long staggered = isIdle
                ? lookupWaitNanos
                : attempts.get(attempts.size() - 1).startNanos + stepNanos(order.first.size() - 1);
        boolean hasHeardOfName = hasLookupEnded || !lookups.addresses(host).isEmpty();
        long afterHeadStart = isIdle && hasHeardOfName
                ? lookupWaitNanos
                : Math.max(staggered, Math.min(HEAD_START_NANOS, timeoutNanos / 2));
        return turn(order.first, staggered)
                .or(() -> turn(order.fallback, afterHeadStart))
                .or(() -> turn(order.last, isIdle ? lookupWaitNanos : afterHeadStart));
    }

    /** A pause, of which so many fit into a quarter of the timeout. */
    private long stepNanos(int steps) {
        return Math.min(STEP_NANOS, timeoutNanos / 4 / Math.max(1, steps));
    }

    private Optional<Turn> turn(List<InetAddress> addresses, long dueNanos) {
        return addresses.stream()
                .filter(address -> attempts.stream().noneMatch(each -> each.address.equals(address)))
                .findFirst()
                .map(address -> new Turn(address, dueNanos));
    }

    private boolean allHaveFailed() {
        return attempts.stream().allMatch(each -> each.outcome.isCompletedExceptionally());
    }

    private void begin(InetAddress address, long now) {
        CompletableFuture<T> outcome = connect.apply(new InetSocketAddress(address, port));
        // The first attempt of a process loads a library, which is no fault of the host.
        startNanos = System.nanoTime() - now;
        attempts.add(new Attempt<>(address, now, outcome));
        outcome.whenComplete((connection, failure) -> {
            if (failure != null) {
                reconsider();
            } else if (!winner.compareAndSet(null, address) || !result.complete(connection)) {
                close.accept(connection);
            }
        });
    }

    /** The most telling reason: one such as a wrong certificate says more than a closed port. */
    private Throwable failure() {
        List<InetAddress> named = lookups.addresses(host);
        if (named.isEmpty()) {
            return new UnknownHostException(
                    hasLookupEnded
                            ? "the host '" + host + "' is not known"
                            : "the name server has not answered for '" + host + "'");
        }
        List<Throwable> failures = attempts.stream()
                .filter(each -> named.contains(each.address) && each.outcome.isCompletedExceptionally())
                .map(each ->
                        each.outcome.handle((connection, failure) -> failure).join())
                .toList();
        return failures.stream()
                .filter(failure -> !isOfSocket(failure))
                .findFirst()
                .or(() -> allHaveFailed() ? failures.stream().findFirst() : Optional.empty())
                .orElseGet(() -> timeout(named));
    }

    private static boolean isOfSocket(@Nullable Throwable failure) {
        return failure != null && (failure instanceof SocketException || isOfSocket(failure.getCause()));
    }

    private Throwable timeout(List<InetAddress> named) {
        String text = "no handshake within " + TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + " ms";
        if (HostLookups.isName(host)) {
            text += named.stream()
                    .map(InetAddress::getHostAddress)
                    .sorted()
                    .collect(Collectors.joining(", ", " at ", ""));
            text += hasLookupEnded ? "" : ", and the name server has not answered";
        }
        return new SocketTimeoutException(text);
    }

    private long elapsedNanos() {
        return System.nanoTime() - startNanos;
    }

    private void cancelTimer() {
        Future<?> pending = timer;
        if (pending != null) {
            pending.cancel(false);
        }
    }

    private void release() {
        cancelTimer();
        lookups.forget(host, listener);
        attempts.forEach(each -> each.outcome.cancel(false));
    }
}
