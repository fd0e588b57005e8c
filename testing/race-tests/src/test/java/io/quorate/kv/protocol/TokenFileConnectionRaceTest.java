package io.quorate.kv.protocol;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.fake.FakeConnection;
import io.quorate.kv.v1.PingReply;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

class TokenFileConnectionRaceTest {

    @RaceTest(
            @Planted(
                    in = TokenFileConnection.class,
                    right = "KvConnection outdated; synchronized (this) {",
                    wrong = "KvConnection outdated; {"))
    void aNewTokenIsTakenOnceAndNotAfterTheClose() throws IOException {
        Path file = Files.createTempFile("token", "");
        try {
            explore(10, () -> {
                Files.writeString(file, "old");
                Queue<FakeConnection> opened = new ConcurrentLinkedQueue<>();
                KvConnection connection = new TokenFileConnection(
                        KvToken.read(file), token -> new FakeConnection(ping -> answer(token)).listedIn(opened));
                Files.writeString(file, "new");
                concurrently(() -> check(ping(connection).isDone(), "the call completes"), () -> {
                    ping(connection);
                    connection.close();
                });
                check(opened.size() == 2, "one connection for each token");
                check(FakeConnection.areClosed(opened), "none stays open");
            });
        } finally {
            Files.delete(file);
        }
    }

    private static CompletableFuture<PingReply> ping(KvConnection connection) {
        return connection.call(KvMethod.PING, KvMethod.PING.request(), 1);
    }

    private static CompletableFuture<PingReply> answer(KvToken token) {
        return token.secret().equals("new")
                ? CompletableFuture.completedFuture(KvMethod.PING.reply())
                : CompletableFuture.failedFuture(KvFailure.answer(KvErrorCode.UNAUTHENTICATED, "", false));
    }
}
