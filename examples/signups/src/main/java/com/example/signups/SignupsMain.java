package com.example.signups;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.config.ReplicaConfig;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;

/** One replica, which signs up each address that is typed, or adds a member at {@code add ID ADDRESS}. */
public final class SignupsMain {

    private SignupsMain() {}

    public static void main(String[] args) throws IOException {
        ReplicaConfig config = ReplicaConfig.load(Path.of("signups.toml"));
        try (Signups signups = new Signups(config.stateFolder().resolve("users.db"));
                Replica replica = config.replica(signups).start()) {
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                    .lines()
                    .map(line -> answer(line, replica, signups).toCompletableFuture())
                    .forEach(
                            answer ->
                                    System.out.println(
                                            answer.exceptionally(Throwable::getMessage).join()));
        }
    }

    private static CompletionStage<String> answer(String line, Replica replica, Signups signups) {
        if (line.matches("add \\d{1,4} \\S+")) {
            String[] words = line.split(" ", 3);
            Member member = Member.voter(NodeId.parse(words[1]), words[2]);
            return replica.admin().add(member).thenApply(added -> "added");
        }
        return replica.typed(signups)
                .submit(line)
                .thenCompose(user -> replica.read(() -> "user " + user + " of " + signups.count()));
    }
}
