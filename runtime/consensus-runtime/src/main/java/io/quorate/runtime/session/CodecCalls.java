package io.quorate.runtime.session;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.CommandCheck;
import io.quorate.api.EngineContext;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.application.ApplicationCode;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.Fields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The call by which one replica has another decode commands, without applying them. A request is a list of commands.
 * Thread-safe.
 */
final class CodecCalls {

    private static final String TOPIC = "decode";

    private static final int REQUEST_BYTES_MAX = 1 << 20;
    private static final int PROBLEM_CHARS_MAX = 300;

    /** Each command counts as this much larger, which leaves room for its problem in the answer. */
    static final int COMMAND_OVERHEAD_BYTES = 1 << 10;

    /**
     * @param version that of the state machine which has answered
     * @param problems what its code has thrown, by the command's index in the request
     */
    record Answer(int version, Map<Integer, String> problems) {

        Bytes encode() {
            return Fields.write(out -> {
                out.writeInt(version);
                out.writeInt(problems.size());
                for (Map.Entry<Integer, String> problem : problems.entrySet()) {
                    out.writeInt(problem.getKey());
                    out.writeUTF(problem.getValue());
                }
            });
        }

        static Answer decode(Bytes bytes) {
            return Fields.read(bytes, in -> {
                Answer answer = new Answer(in.readInt(), new TreeMap<>());
                for (int left = Fields.count(in); left > 0; left--) {
                    answer.problems.put(in.readInt(), in.readUTF());
                }
                return answer;
            });
        }
    }

    private final PeerCalls calls;
    private final EngineContext context;

    CodecCalls(PeerCalls calls, EngineContext context) {
        this.calls = calls;
        this.context = context;
    }

    /**
     * Answers the peers from now on, and announces that, if the state machine has a codec or a {@link CommandCheck}.
     *
     * @param lanes runs the state machine's code on its apply lane
     */
    void serve(Announcements announcements, ApplicationCode code, Lanes lanes) {
        StateMachine state = context.stateMachine();
        Consumer<Bytes> decoder;
        if (state instanceof AbstractTypedStateMachine<?, ?> typed) {
            // It decodes the command for this.
            decoder = typed::requiredVersionOf;
        } else if (state instanceof CommandCheck check) {
            decoder = check::checkCommand;
        } else {
            return;
        }
        calls.serve(
                TOPIC,
                (from, request) -> CompletableFuture.completedFuture(commandsOf(request))
                        .thenApplyAsync(all -> problemsOf(all, decoder, code), lanes::apply)
                        .thenApply(found -> new Answer(announcements.ownVersion(), found).encode()));
        announcements.onDecodingServed();
    }

    private static List<Bytes> commandsOf(Bytes request) {
        return Fields.read(request, in -> {
            List<Bytes> commands = new ArrayList<>();
            for (int left = Fields.count(in); left > 0; left--) {
                commands.add(Fields.bytes(in));
            }
            return commands;
        });
    }

    /** Even an {@link Error} is only a problem of its command: nothing has changed. */
    private static Map<Integer, String> problemsOf(
            List<Bytes> commands, Consumer<Bytes> decoder, ApplicationCode code) {
        Map<Integer, String> problems = new TreeMap<>();
        for (int i = 0; i < commands.size(); i++) {
            Bytes command = commands.get(i);
            try {
                code.runCallback(() -> decoder.accept(command));
            } catch (Throwable e) {
                String text = FutureFailure.of(e).toString();
                problems.put(i, text.substring(0, Math.min(text.length(), PROBLEM_CHARS_MAX)));
            }
        }
        return problems;
    }

    /** The size limit of a request with several commands. A single one always fits a message. */
    int requestBytesMax() {
        return Math.min(REQUEST_BYTES_MAX, context.transport().payloadBytesMax());
    }

    /** Returns the encoded {@link Answer}. Cancelling the result ends the call. */
    CompletableFuture<Bytes> ask(NodeId member, List<Bytes> commands, Duration timeout) {
        Bytes request = Fields.write(out -> {
            out.writeInt(commands.size());
            for (Bytes command : commands) {
                Fields.bytes(out, command);
            }
        });
        return calls.call(member, TOPIC, request, timeout);
    }
}
