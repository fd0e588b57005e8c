package com.example.signups;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * One replica, which signs up each address that is typed. The arguments are its ID, its folder, and
 * the addresses of the members. The line {@code add ID ADDRESS} adds a member.
 */
public final class SignupsMain {

    private SignupsMain() {}

    public static void main(String[] args) throws IOException {
        NodeId id = NodeId.parse(args[0]);
        Path folder = Path.of(args[1]);
        List<Member> members = Member.voters(Arrays.copyOfRange(args, 2, args.length));
        try (Signups signups = new Signups(folder.resolve("users.db"));
                Replica replica =
                        Replica.builder(id, members, folder.resolve("log"), signups)
                                .transport("thrift", Map.of("insecure", "true")) // no TLS
                                .start()) {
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
