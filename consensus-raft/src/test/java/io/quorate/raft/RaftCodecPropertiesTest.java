package io.quorate.raft;

import static io.quorate.raft.core.Generators.bytes;
import static io.quorate.raft.core.Generators.damaged;
import static io.quorate.raft.core.Generators.decodeOrRefuse;
import static io.quorate.raft.core.Generators.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.raft.core.Entry;
import io.quorate.raft.core.RaftMessage;
import io.quorate.runtime.core.EarlyCommit;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Generated messages of every type, valid and damaged. */
class RaftCodecPropertiesTest {

    private final RaftCodec codec = new RaftCodec();

    @Provide
    Arbitrary<RaftMessage> messages() {
        return Combinators.combine(
                        numbers().array(long[].class).ofSize(8),
                        Arbitraries.of(true, false),
                        bytes().list().ofMaxSize(4))
                .flatAs((n, flag, commands) -> Arbitraries.of(ofEveryType(n, flag, commands)));
    }

    private static List<RaftMessage> ofEveryType(long[] n, boolean flag, List<Bytes> commands) {
        return List.of(
                new RaftMessage.PreVote(n[0], n[1], n[2]),
                new RaftMessage.PreVoteReply(n[0], flag),
                new RaftMessage.RequestVote(n[0], n[1], n[2], flag),
                new RaftMessage.RequestVoteReply(n[0], flag),
                appendEntries(n, commands),
                new RaftMessage.AppendEntriesReply(
                        n[0], flag, n[1], n[2], n[3], n[4], n[5], n[6], n[7], (int) (n[7] % 102) - 1, -n[1]),
                new RaftMessage.InstallSnapshot(n[0], n[1], n[2]),
                new RaftMessage.TimeoutNow(n[0], flag),
                new RaftMessage.ReadIndex(n[0], n[1], n[2], flag),
                new RaftMessage.ReadIndexReply(n[0], n[1], n[2], flag, n[3], n[4]));
    }

    private static RaftMessage appendEntries(long[] n, List<Bytes> commands) {
        long term = Math.max(1, n[0]);
        long previous = n[1] / 2;
        List<Entry> entries = new ArrayList<>();
        for (Bytes command : commands) {
            ByteBuffer head = ByteBuffer.allocate(18).put((byte) 1);
            head.putLong(previous + entries.size() + 1).putLong(term);
            entries.add(Entry.decode(Bytes.wrap(head.array()).concat(command)));
        }
        return new RaftMessage.AppendEntries(
                term, previous, Math.min(term, n[2]), n[3], entries, n[4], n[5], new EarlyCommit(n[6], -n[7]));
    }

    @Provide
    Arbitrary<Bytes> damagedMessages() {
        return damaged(messages().map(codec::encode));
    }

    @Property(seed = "1")
    void everyMessageSurvivesARoundTrip(@ForAll("messages") RaftMessage message) {
        assertThat(codec.decode(codec.encode(message))).isEqualTo(message);
    }

    @Property(seed = "2", tries = 5_000)
    void damagedBytesAreRefusedOrAreAValidMessage(@ForAll("damagedMessages") Bytes bytes) {
        decodeOrRefuse(codec::decode, bytes).ifPresent(this::everyMessageSurvivesARoundTrip);
    }
}
