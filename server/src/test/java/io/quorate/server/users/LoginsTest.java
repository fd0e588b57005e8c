package io.quorate.server.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.Secrets;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.server.thread.ManualScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LoginsTest {

    private final ManualScheduler scheduler = new ManualScheduler(0);
    private final AtomicInteger hashes = new AtomicInteger();
    private UserIndex users = withPassword("right");
    private final Logins logins = new Logins(scheduler, (secrets, sha256, isTooLate) -> {
        hashes.incrementAndGet();
        return CompletableFuture.completedFuture(KvToken.of(sha256.toHex()));
    });

    private static UserIndex withPassword(String password) {
        KvToken token = KvToken.of(Passwords.sha256(Bytes.utf8(password)).toHex());
        return new UserIndex(UserTable.newBuilder()
                .addUsers(StoredUser.newBuilder()
                        .setName("shop")
                        .setSecrets(Secrets.newBuilder().addPasswords(Passwords.digest(token))))
                .build());
    }

    private CompletableFuture<KvToken> logIn(String address, String user, String password) {
        CompletableFuture<KvToken> result = logins.check(
                Optional.of(com.google.common.net.InetAddresses.forString(address)),
                account("default", user),
                Bytes.utf8(password));
        scheduler.advance(0);
        return result;
    }

    @Test
    void rightPasswordIsHashedOnceAndOnlyWhileItIsRight() {
        for (int i = 0; i < 100; i++) {
            assertThat(logIn("10.0.0.1", "shop", "right")).isCompleted();
        }
        assertThat(hashes).hasValue(1);
        users = withPassword("new");
        assertThat(logIn("10.0.0.1", "shop", "right")).isCompletedExceptionally();
    }

    @Test
    void guessingSlowsToOneInFiveSeconds() {
        for (int millis = 0; millis < 100_000; millis += 10) {
            logIn("10.0.0.1", "shop", "guess" + millis);
            scheduler.advance(10);
        }
        assertThat(hashes.get()).isBetween(20, 26);
    }

    @Test
    void knownPasswordIsNotQuickerAmongGuesses() {
        logIn("10.0.0.2", "shop", "right");
        for (int i = 0; i < 100; i++) {
            logIn("10.0.0.1", "shop", "guess" + i);
        }
        CompletableFuture<KvToken> lucky = logIn("10.0.0.1", "shop", "right");
        assertThat(lucky).isNotDone();
        assertThat(logIn("10.0.0.2", "shop", "right")).as("another address").isCompleted();
        scheduler.advance(20_000);
        assertThat(codeOf(lucky)).isEqualTo(KvErrorCode.OVERLOADED);
        assertThat(logIn("10.0.0.1", "shop", "right")).as("after the guessing").isCompleted();
    }

    @Test
    void oneAddressHasOneHashAtATime() {
        List<CompletableFuture<KvToken>> running = new ArrayList<>();
        Logins slow = new Logins(scheduler, (secrets, sha256, isTooLate) -> {
            running.add(new CompletableFuture<>());
            return running.get(running.size() - 1);
        });
        slow.check(Optional.empty(), account("default", "shop"), Bytes.EMPTY);
        slow.check(Optional.empty(), account("default", "other"), Bytes.EMPTY);
        scheduler.advance(0);
        assertThat(running).hasSize(1);
        running.get(0).complete(KvToken.of("wrong"));
        assertThat(running).hasSize(2);
    }

    @Test
    void newNamesAndAddressesOfOneNetworkShareAQueue() {
        for (int i = 0; i < 100; i++) {
            logIn("2001:db8::" + i, "user" + i, "guess");
        }
        assertThat(hashes).hasValue(1);
    }

    private Logins.Account account(String namespace, String user) {
        return new Logins.Account(namespace, () -> users, user);
    }

    @Test
    void namespacesTakeTurnsAtTheHash() {
        List<Bytes> hashed = new ArrayList<>();
        List<CompletableFuture<KvToken>> running = new ArrayList<>();
        Logins slow = new Logins(scheduler, (secrets, sha256, isTooLate) -> {
            hashed.add(sha256);
            running.add(new CompletableFuture<>());
            return running.get(running.size() - 1);
        });
        for (int i = 1; i <= 20; i++) {
            slow.check(
                    Optional.of(com.google.common.net.InetAddresses.fromInteger(i)),
                    account("busy", "shop"),
                    Bytes.EMPTY);
        }
        slow.check(Optional.empty(), account("calm", "shop"), Bytes.utf8("calm"));
        scheduler.advance(0);
        running.get(0).complete(KvToken.of("wrong"));
        assertThat(hashed).containsExactly(Passwords.sha256(Bytes.EMPTY), Passwords.sha256(Bytes.utf8("calm")));
    }

    private static String codeOf(CompletableFuture<KvToken> login) {
        return login.handle((token, failure) ->
                        failure == null ? "OK" : KvFailure.of(failure).detail().getCode())
                .getNow("waits");
    }

    @Test
    void repeatedWrongPasswordIsOneGuess() {
        List<CompletableFuture<KvToken>> stale = Stream.generate(() -> logIn("10.0.0.1", "shop", "old"))
                .limit(250)
                .toList();
        CompletableFuture<KvToken> right = logIn("10.0.0.1", "shop", "right");
        scheduler.advance(Logins.FIRST_PAUSE_MILLIS);

        assertThat(right).isCompleted();
        assertThat(stale).extracting(LoginsTest::codeOf).containsOnly(KvErrorCode.UNAUTHENTICATED);
        users = withPassword("old");
        assertThat(logIn("10.0.0.1", "shop", "old")).isCompleted();
        assertThat(hashes).hasValue(2);
    }

    @Test
    void fewGuessesWaitAndThePauseIsForgotten() {
        List<CompletableFuture<KvToken>> guesses = IntStream.range(0, 250)
                .mapToObj(i -> logIn("10.0.0.1", "shop", "guess" + i))
                .toList();
        scheduler.advance(1_000);
        assertThat(guesses).filteredOn(guess -> !guess.isDone()).hasSize(4);

        scheduler.advance(100_000);
        logIn("10.0.0.1", "shop", "typo");
        CompletableFuture<KvToken> right = logIn("10.0.0.1", "shop", "right");
        scheduler.advance(Logins.FIRST_PAUSE_MILLIS);
        assertThat(right).isCompleted();
    }

    @Test
    void unknownNamesShareNoHash() {
        logIn("10.0.0.1", "nobody", "guess");
        logIn("10.0.0.2", "noone", "guess");
        assertThat(hashes).hasValue(2);
    }

    @Test
    void manyAddressesShareTheHashOfOnePassword() {
        CompletableFuture<KvToken> running = new CompletableFuture<>();
        Logins slow = new Logins(scheduler, (secrets, sha256, isTooLate) -> {
            hashes.incrementAndGet();
            return running;
        });
        List<CompletableFuture<KvToken>> all = IntStream.range(0, 50)
                .mapToObj(i -> slow.check(
                        Optional.of(com.google.common.net.InetAddresses.fromInteger(i)),
                        account("default", "shop"),
                        Bytes.utf8("right")))
                .toList();
        scheduler.advance(0);
        running.complete(KvToken.of(Passwords.sha256(Bytes.utf8("right")).toHex()));
        scheduler.advance(0);

        assertThat(all).extracting(LoginsTest::codeOf).containsOnly("OK");
        assertThat(hashes).hasValue(1);
    }
}
