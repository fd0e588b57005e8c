package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.api.SubmitLimits;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * Replica 1 of a group, for the jars of any release. It submits each line of its input, and prints the result. The
 * arguments are a folder, the engine, the transport and the members' addresses.
 */
final class NotesProcess {

    /** The system property with the note on which the state machine fails. */
    static final String FAILING_NOTE = "notes.failing";

    private NotesProcess() {}

    public static void main(String[] arguments) {
        RecordedApplication.Notes notes = new RecordedApplication.Notes(System.getProperty(FAILING_NOTE));
        try (Replica replica = start(1, notes, arguments)) {
            new BufferedReader(new InputStreamReader(System.in, UTF_8))
                    .lines()
                    .forEach(note -> System.out.println(replica.typed(notes)
                            .submit(note)
                            .toCompletableFuture()
                            .join()));
        }
    }

    static Replica start(int id, StateMachine state, String... arguments) {
        List<Member> members = Member.voters(Arrays.copyOfRange(arguments, 3, arguments.length));
        return Replica.builder(NodeId.of(id), members, Path.of(arguments[0], "node-" + id), state)
                .engine(arguments[1])
                .transport(arguments[2])
                .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(2)))
                .start();
    }
}
