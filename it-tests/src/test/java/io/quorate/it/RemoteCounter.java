package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.Codec;
import io.quorate.api.ConsensusError;
import io.quorate.api.FeedSource;
import io.quorate.api.Member;
import io.quorate.api.NamedQuery;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedStateMachine;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Counts its commands, and returns the count. It rejects {@code no}, cannot decode {@code junk}, and fails with an
 * error after it has counted a command that begins with {@code fatal}.
 */
final class RemoteCounter extends TypedStateMachine<String, Long> implements FeedSource {

    static final NamedQuery<Void, Long> COUNT = NamedQuery.of("count", Codec.LONG);

    private final long feedBytes;
    private long count;

    RemoteCounter(long feedBytes) {
        super(Codec.text(RemoteCounter::checked), Codec.LONG);
        this.feedBytes = feedBytes;
        declareQuery(COUNT, none -> count);
    }

    /**
     * Runs a replica until its parent ends, and answers each line of the input. The arguments are its number, its
     * folder, its engine, its client port, and all members.
     */
    public static void main(String[] arguments) throws IOException {
        List<Member> members = Member.voters(Arrays.copyOfRange(arguments, 4, arguments.length));
        RemoteCounter counter = new RemoteCounter(16 << 20);
        Replica replica = Replica.builder(
                        NodeId.of(Integer.parseInt(arguments[0])), members, Path.of(arguments[1]), counter)
                .engine(arguments[2])
                .transport("thrift", ReplicaGroup.quickCalls("thrift"))
                .limits(SubmitLimits.DEFAULT.withTimeout(NodeCluster.PATIENCE))
                .clientPort(arguments[3])
                .start();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        try {
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                System.out.println(line + ": " + counter.answer(line, replica));
            }
        } catch (RuntimeException e) {
            System.err.println(e);
        }
        Runtime.getRuntime().halt(0);
    }

    private Object answer(String question, Replica replica) {
        return switch (question) {
            case "leads" -> replica.engine().status().leading();
            case "count" -> NodeCluster.join(replica.read(() -> count));
            case "failure" -> replica.failure().map(ConsensusError::message).orElse("none");
            case "concerns" -> replica.concerns();
            default -> throw new IllegalArgumentException(question);
        };
    }

    private static String checked(String command) {
        if (command.equals("junk")) {
            throw new IllegalArgumentException("that is junk");
        }
        return command;
    }

    @Override
    protected Long execute(String command) {
        if (command.equals("no")) {
            throw new IllegalStateException("rejected");
        }
        count++;
        if (command.startsWith("fatal")) {
            throw new StackOverflowError(command);
        }
        return count;
    }

    @Override
    public long feedBytesMax() {
        return feedBytes;
    }

    /** No more events than the heap has, where each takes far more. */
    @Override
    public long feedDiskBytesMax() {
        return feedBytes / 5;
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeLong(count);
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        count = in.readLong();
    }
}
