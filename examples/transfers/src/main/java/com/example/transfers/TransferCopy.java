package com.example.transfers;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.api.Codec;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedFollower;
import io.quorate.api.FeedPlace;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * Appends each transfer from now on to a file, exactly once. A line begins with its place in the
 * feed, so the file itself says where to go on after a crash.
 */
public final class TransferCopy {

    private TransferCopy() {}

    /** Its arguments are the file, and the client ports of some replicas. */
    public static void main(String[] arguments) throws IOException {
        try (RemoteClient client =
                RemoteClient.builder(Arrays.copyOfRange(arguments, 1, arguments.length))
                        .connect()) {
            follow(client.typed(Transfer.CODEC, Codec.LONG), Path.of(arguments[0]))
                    .ended()
                    .toCompletableFuture()
                    .join();
        }
    }

    static FeedFollower follow(RemoteGroup<Transfer, Long> bank, Path file) throws IOException {
        FeedPlace place = recover(file).orElse(FeedPlace.NOW);
        return bank.follow(place, event -> append(file, event));
    }

    private static void append(Path file, FeedEvent<Transfer, Long> event) throws IOException {
        String transfer =
                event instanceof FeedEvent.Command<Transfer, Long> made ? " " + made.command() : "";
        try {
            Files.writeString(file, event.place() + transfer + "\n", APPEND);
        } catch (IOException e) {
            // The event comes again, so no part of its line may stay.
            recover(file);
            throw e;
        }
    }

    /** Drops a line that a crash has cut short, and returns the place of the last one. */
    private static Optional<FeedPlace> recover(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, CREATE, WRITE)) {
            String text = Files.readString(file, StandardCharsets.US_ASCII);
            String whole = text.substring(0, text.lastIndexOf('\n') + 1);
            channel.truncate(whole.length());
            return whole.lines()
                    .reduce((earlier, later) -> later)
                    .map(line -> FeedPlace.parse(line.split(" ", 2)[0]));
        }
    }
}
