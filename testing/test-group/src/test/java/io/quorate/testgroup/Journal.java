package io.quorate.testgroup;

import io.quorate.api.Codec;
import io.quorate.api.FeedSource;
import io.quorate.api.NamedQuery;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Notes each command and timer as a line, and answers with the number of lines. "once NAME SECONDS" and "every NAME
 * SECONDS" set timers, "many COUNT" sets timers of a minute, "reject" throws, and "new" requires version 2.
 */
class Journal extends TypedStateMachine<String, Long> implements FeedSource {

    static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    static final NamedQuery<Void, Long> COUNT = NamedQuery.of("count", Codec.LONG);

    final List<String> lines = new ArrayList<>();
    private final int version;

    Journal(int version) {
        super(Codec.STRING, Codec.LONG);
        this.version = version;
        declareQuery(COUNT, _ -> (long) lines.size());
    }

    static TestGroup<String, Long, Journal> group() {
        return groupOf(() -> new Journal(1));
    }

    static TestGroup<String, Long, Journal> groupOf(Callable<Journal> states) {
        return TestGroup.<String, Long, Journal>of(states).engine("raft").startingAt(START);
    }

    List<String> copy() {
        return List.copyOf(lines);
    }

    @Override
    public int stateMachineVersion() {
        return version;
    }

    @Override
    protected int versionRequiredBy(String command) {
        return command.equals("new") ? 2 : 0;
    }

    @Override
    protected Long execute(String command) {
        if (command.equals("reject")) {
            throw new IllegalArgumentException("rejected");
        }
        if (command.startsWith("once ") || command.startsWith("every ")) {
            setTimer(command);
        } else if (command.startsWith("many ")) {
            for (int left = Integer.parseInt(command.substring("many ".length())); left > 0; left--) {
                setTimer("once t" + left + " 60");
            }
        } else {
            lines.add(command);
        }
        return (long) lines.size();
    }

    private void setTimer(String command) {
        groupContext().setTimer(command, Duration.ofSeconds(Long.parseLong(command.split(" ", -1)[2])));
    }

    @Override
    protected void onGroupTimer(String name) {
        lines.add(name.split(" ", -1)[1] + "@"
                + Duration.between(START, groupContext().now()));
        if (name.startsWith("every ")) {
            setTimer(name);
        }
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeInt(lines.size());
        for (String line : lines) {
            out.writeUTF(line);
        }
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        lines.clear();
        for (int left = in.readInt(); left > 0; left--) {
            lines.add(in.readUTF());
        }
    }
}
