package io.quorate.it;

import io.quorate.api.Codec;
import io.quorate.api.FeedSource;
import io.quorate.api.Member;
import io.quorate.api.NamedQuery;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Counts its commands, and returns the count. It rejects {@code no}, and cannot decode {@code
 * junk}.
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
     * Runs a replica until its parent ends. The arguments are its number, its folder, its client
     * port, and all members.
     */
    public static void main(String[] arguments) throws IOException {
        List<Member> members = Member.voters(Arrays.copyOfRange(arguments, 3, arguments.length));
        Replica replica =
                Replica.builder(
                                NodeId.of(Integer.parseInt(arguments[0])),
                                members,
                                Path.of(arguments[1]),
                                new RemoteCounter(16 << 20))
                        .engine("raft")
                        .transport("thrift", ReplicaGroup.quickCalls("thrift"))
                        .clientPort(arguments[2])
                        .start();
        // Each byte asks whether this replica leads.
        while (System.in.read() >= 0) {
            System.out.println(replica.engine().status().leading() ? "LEADS" : "FOLLOWS");
        }
        Runtime.getRuntime().halt(0);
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
        return ++count;
    }

    @Override
    public long feedBytesMax() {
        return feedBytes;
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
