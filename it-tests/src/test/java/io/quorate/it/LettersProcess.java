package io.quorate.it;

import io.quorate.api.Bytes;
import io.quorate.api.Replica;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Replicas of {@link PlainLetters}, for the jars of any release. It submits each line of its input,
 * and prints the result. The arguments are the replicas' IDs, and those of {@link NotesProcess}.
 */
final class LettersProcess {

    private LettersProcess() {}

    static Path databaseOf(int id, String... arguments) {
        return Path.of(arguments[0], "database-" + id);
    }

    public static void main(String[] all) throws IOException {
        String[] arguments = Arrays.copyOfRange(all, 1, all.length);
        List<Replica> replicas = new ArrayList<>();
        for (int id : all[0].chars().map(Character::getNumericValue).toArray()) {
            replicas.add(
                    NotesProcess.start(id, new PlainLetters(databaseOf(id, arguments)), arguments));
        }
        BufferedReader input =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String letter = input.readLine(); letter != null; letter = input.readLine()) {
            Bytes text = replicas.get(0).submit(Bytes.utf8(letter)).toCompletableFuture().join();
            replicas.forEach(replica -> replica.read(() -> 0).toCompletableFuture().join());
            System.out.println("text " + text.toUtf8());
        }
        replicas.forEach(Replica::close);
    }
}
