package com.example.transfers;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.api.Codec;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/**
 * Appends each transfer to a file, exactly once. A line begins with its place in the feed, so the
 * file itself says where to go on after a crash.
 */
public final class TransferCopy implements Flow.Subscriber<FeedEvent<Transfer, Long>> {

    /** Completes with the error that has stopped the copy. */
    final CompletableFuture<Throwable> stopped = new CompletableFuture<>();

    private final RemoteGroup<Transfer, Long> bank;
    private final Path file;
    private FeedPlace place;
    private Flow.Subscription subscription;

    TransferCopy(RemoteGroup<Transfer, Long> bank, Path file) throws IOException {
        this.bank = bank;
        this.file = file;
        this.place = recover(file);
    }

    /** Its arguments are the file, and the client ports of some replicas. */
    public static void main(String[] arguments) throws IOException {
        try (RemoteClient client =
                RemoteClient.builder(Arrays.copyOfRange(arguments, 1, arguments.length))
                        .connect()) {
            TransferCopy copy =
                    new TransferCopy(
                            client.typed(Transfer.CODEC, Codec.LONG), Path.of(arguments[0]));
            copy.follow();
            throw new IllegalStateException("the copy has stopped", copy.stopped.join());
        }
    }

    /** Drops a line that a crash has cut short, and returns the place of the last one. */
    private static FeedPlace recover(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, CREATE, WRITE)) {
            String text = Files.readString(file, StandardCharsets.US_ASCII);
            String whole = text.substring(0, text.lastIndexOf('\n') + 1);
            channel.truncate(whole.length());
            return whole.lines()
                    .reduce((earlier, later) -> later)
                    .map(line -> FeedPlace.parse(line.split(" ", 2)[0]))
                    .orElse(FeedPlace.START);
        }
    }

    void follow() {
        bank.feed(place).subscribe(this);
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription = given;
        subscription.request(1);
    }

    @Override
    public void onNext(FeedEvent<Transfer, Long> event) {
        String transfer =
                event instanceof FeedEvent.Command<Transfer, Long> made ? " " + made.command() : "";
        try {
            Files.writeString(file, event.place() + transfer + "\n", APPEND);
            place = event.place();
            subscription.request(1);
        } catch (IOException e) {
            subscription.cancel();
            stopped.complete(e);
        }
    }

    @Override
    public void onError(Throwable error) {
        if (error instanceof ConsensusException failed
                && failed.error() instanceof ConsensusError.Timeout) {
            follow();
        } else {
            stopped.complete(error);
        }
    }

    @Override
    public void onComplete() {}
}
