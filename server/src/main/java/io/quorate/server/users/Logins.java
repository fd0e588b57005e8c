package io.quorate.server.users;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.quorate.admin.v1.Secrets;
import io.quorate.admin.v1.StoredUser;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.server.thread.Scheduler;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the passwords of all namespaces of a node, and slows guessing. Only the scheduler's thread uses this state.
 *
 * <p>The logins of one user from one address form a queue, which pauses after each guess: a wrong password that is new.
 * A password that was hashed before, right or wrong, needs no second hash and no pause.
 *
 * <p>Invariant: nothing tells one password from another before its turn in the queue, or guesses could be tried without
 * a pause.
 */
final class Logins {

    static final long FIRST_PAUSE_MILLIS = 100;
    static final long PAUSE_MILLIS_MAX = 5_000;
    static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    /** Longer than the guesses take that a fresh start gains. */
    private static final long FORGET_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** From this pause on, only a few logins wait, since each holds a connection. */
    private static final long LONG_PAUSE_MILLIS = 800;

    private static final int WAITING_IN_LONG_PAUSE_MAX = 4;

    private static final int QUEUES_MAX = 10_000;
    private static final int WAITING_MAX = 10_000;
    private static final int KNOWN_MAX = 10_000;

    /** One IPv6 host commonly has all addresses that share this many bytes. */
    private static final int IPV6_NETWORK_BYTES = 8;

    /** Unknown users are checked against these, so that they take as long as known ones. */
    private static final Secrets NOBODY = Passwords.newSecrets();

    /** The slow hash, as {@link Passwords#loginToken}. It may complete on any thread. */
    interface Hash {
        CompletionStage<KvToken> of(Secrets secrets, Bytes sha256, BooleanSupplier isTooLate);
    }

    /** Whom a login is for. The user need not exist. */
    record Account(String namespace, Supplier<UserIndex> users, String user) {
        Optional<StoredUser> stored() {
            return users.get().user(user);
        }

        Secrets secrets() {
            return stored().map(StoredUser::getSecrets).orElse(NOBODY);
        }
    }

    /** All unknown users of a namespace share the name "". */
    private record Source(Bytes address, String namespace, String user) {}

    private record Attempt(Account account, Bytes sha256, long startNanos, CompletableFuture<KvToken> result) {}

    private static final class LoginQueue {
        final Deque<Attempt> waiting = new ArrayDeque<>();
        boolean isBusy;
        long pauseMillis;
        long pausedNanos;
        int waitingMax = WAITING_MAX;

        void refuseExcess() {
            while (waiting.size() > waitingMax) {
                waiting.removeLast().result().completeExceptionally(tooMany());
            }
        }
    }

    private final Scheduler scheduler;
    private final Hash hash;
    private final Map<Source, LoginQueue> queues = new LinkedHashMap<>();
    private final Map<Bytes, Turns> byAddress = new HashMap<>();
    private final Turns ofNode = new Turns();
    private final Cache<Bytes, KvToken> known =
            CacheBuilder.newBuilder().maximumSize(KNOWN_MAX).build();

    Logins(Scheduler scheduler, Hash hash) {
        this.scheduler = scheduler;
        this.hash = hash;
    }

    /** Returns the login token for a password. Any thread may call it. */
    CompletableFuture<KvToken> check(Optional<InetAddress> from, Account account, Bytes password) {
        Attempt attempt =
                new Attempt(account, Passwords.sha256(password), scheduler.nanoTime(), new CompletableFuture<>());
        scheduler.after(0, () -> enqueue(network(from), attempt));
        return attempt.result();
    }

    private static Bytes network(Optional<InetAddress> from) {
        Bytes address = from.map(ip -> Bytes.wrap(ip.getAddress())).orElse(Bytes.EMPTY);
        return address.slice(0, Math.min(address.size(), IPV6_NETWORK_BYTES));
    }

    private void enqueue(Bytes address, Attempt attempt) {
        Account account = attempt.account();
        Source source =
                new Source(address, account.namespace(), account.stored().isPresent() ? account.user() : "");
        if (queues.size() >= QUEUES_MAX && !queues.containsKey(source)) {
            queues.values().removeIf(queue -> !queue.isBusy);
        }
        LoginQueue queue = queues.computeIfAbsent(source, same -> new LoginQueue());
        queue.waiting.add(attempt);
        queue.refuseExcess();
        if (!queue.isBusy) {
            serve(source, queue);
        }
    }

    private void serve(Source source, LoginQueue queue) {
        queue.isBusy = true;
        queue.waitingMax = WAITING_MAX;
        while (!queue.waiting.isEmpty()) {
            Attempt attempt = queue.waiting.remove();
            Secrets secrets = attempt.account().secrets();
            KvToken token = known.getIfPresent(fingerprint(secrets, attempt));
            if (isTooLate(attempt)) {
                attempt.result().completeExceptionally(tooMany());
            } else if (token != null) {
                answer(attempt, token);
            } else {
                hashInTurn(source.address(), secrets, attempt)
                        .whenCompleteAsync(
                                (derived, failure) -> onHashed(source, queue, attempt, derived),
                                task -> scheduler.after(0, task));
                return;
            }
        }
        queue.isBusy = false;
        if (queue.pauseMillis == 0) {
            queues.remove(source);
        }
    }

    /**
     * One address has one hash at a time, so that many names from it delay no other address. Namespaces take turns, so
     * that many users or addresses of one delay no other.
     */
    private CompletableFuture<KvToken> hashInTurn(Bytes address, Secrets secrets, Attempt attempt) {
        String namespace = attempt.account().namespace();
        Supplier<CompletionStage<KvToken>> task = () -> hashOnce(secrets, attempt);
        CompletableFuture<KvToken> hashed = byAddress
                .computeIfAbsent(address, same -> new Turns())
                .take(namespace, () -> ofNode.take(namespace, task));
        hashed.whenComplete(
                (token, failure) -> scheduler.after(0, () -> byAddress.values().removeIf(Turns::isIdle)));
        return hashed;
    }

    /** Another address may have sent the same password while this one waited. */
    private CompletionStage<KvToken> hashOnce(Secrets secrets, Attempt attempt) {
        Bytes fingerprint = fingerprint(secrets, attempt);
        KvToken token = known.getIfPresent(fingerprint);
        if (token != null) {
            return CompletableFuture.completedFuture(token);
        }
        return hash.of(secrets, attempt.sha256(), () -> isTooLate(attempt)).thenApply(derived -> {
            known.put(fingerprint, derived);
            return derived;
        });
    }

    /** The token is null if the attempt was not hashed, which must pause the queue too. */
    private void onHashed(Source source, LoginQueue queue, Attempt attempt, @Nullable KvToken token) {
        if (token == null) {
            attempt.result().completeExceptionally(tooMany());
        } else if (answer(attempt, token)) {
            queue.pauseMillis = 0;
            serve(source, queue);
            return;
        }
        pause(source, queue);
    }

    private void pause(Source source, LoginQueue queue) {
        long now = scheduler.nanoTime();
        long lastMillis = now - queue.pausedNanos > FORGET_NANOS ? 0 : queue.pauseMillis;
        queue.pausedNanos = now;
        queue.pauseMillis = Math.min(PAUSE_MILLIS_MAX, Math.max(FIRST_PAUSE_MILLIS, 2 * lastMillis));
        if (queue.pauseMillis >= LONG_PAUSE_MILLIS) {
            queue.waitingMax = WAITING_IN_LONG_PAUSE_MAX;
            queue.refuseExcess();
        }
        scheduler.after(queue.pauseMillis, () -> serve(source, queue));
    }

    /** Returns whether the password is right. */
    private static boolean answer(Attempt attempt, KvToken token) {
        boolean isRight = attempt.account().secrets().getPasswordsList().contains(Passwords.digest(token));
        if (isRight) {
            attempt.result().complete(token);
        } else {
            attempt.result()
                    .completeExceptionally(KvFailure.answer(
                            KvErrorCode.UNAUTHENTICATED,
                            "the name or the password is wrong, or the user is disabled",
                            false));
        }
        return isRight;
    }

    private boolean isTooLate(Attempt attempt) {
        return scheduler.nanoTime() - attempt.startNanos() > WAIT_NANOS_MAX;
    }

    /** It has the name, since unknown users share a salt, and a quick answer would reveal them. */
    private static Bytes fingerprint(Secrets secrets, Attempt attempt) {
        Account account = attempt.account();
        String owner = secrets.getIterations() + " " + account.namespace() + " " + account.user();
        return Passwords.sha256(Bytes.wrap(secrets.getSalt().toByteArray())
                .concat(attempt.sha256())
                .concat(Bytes.utf8(owner)));
    }

    private static KvFailure tooMany() {
        return KvFailure.answer(
                KvErrorCode.OVERLOADED, "too many logins are waiting or have failed; try again in some seconds", false);
    }
}
