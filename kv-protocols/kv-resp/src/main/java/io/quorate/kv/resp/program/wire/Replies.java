package io.quorate.kv.resp.program.wire;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads RESP-encoded replies. */
public final class Replies {

    private static final Set<Bytes> NIL = Set.of(
            new Reply(false).nil().bytes(),
            new Reply(false).nilArray().bytes(),
            new Reply(true).nil().bytes());

    private Replies() {}

    public static boolean isNil(Bytes reply) {
        return reply.size() <= "*-1\r\n".length() && NIL.contains(reply);
    }

    public static boolean isError(Bytes reply) {
        return reply.get(0) == '-';
    }

    /** The value of an integer reply. */
    public static long integer(Bytes reply) {
        return Text.requireInteger(reply.slice(1, reply.size() - 2));
    }

    /** Flattens a reply of nested arrays into its strings and numbers, in order. */
    public static List<Bytes> leaves(Bytes reply) {
        List<Bytes> leaves = new ArrayList<>();
        int at = 0;
        while (at < reply.size()) {
            byte type = reply.get(at);
            int end = at;
            while (reply.get(end) != '\r') {
                end++;
            }
            Bytes line = reply.slice(at + 1, end);
            at = end + 2;
            if (type == '$') {
                end = at + (int) Text.requireInteger(line);
                leaves.add(reply.slice(at, end));
                at = end + 2;
            } else if (type != '*') {
                leaves.add(line);
            }
        }
        return leaves;
    }
}
