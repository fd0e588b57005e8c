package io.quorate.kv.resp.program.tracking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Replies;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;

/**
 * The keys that the commands of a tracking client have read and changed.
 *
 * <p>Reads and changes are ordered by <i>moments</i>, of which each version has two. What a call reads and changes is
 * at its first moment. A change after a read of the same call is at the second, and so is a query, which sees the whole
 * call. A change outdates the reads before its moment.
 */
public record KeyReport(long moment, List<Bytes> read, List<Bytes> changed) {

    public static long momentOf(long version, boolean isSecond) {
        return 2 * version + (isSecond ? 1 : 0);
    }

    void write(Reply reply) {
        reply.array(2 + read.size() + changed.size()).integer(moment).integer(read.size());
        read.forEach(reply::bulk);
        changed.forEach(reply::bulk);
    }

    public static KeyReport decode(Bytes reply) {
        List<Bytes> leaves = Replies.leaves(reply);
        int end = 2 + (int) Text.requireInteger(leaves.get(1));
        return new KeyReport(
                Text.requireInteger(leaves.get(0)), leaves.subList(2, end), leaves.subList(end, leaves.size()));
    }
}
