package io.quorate.kv.program;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;

/**
 * The program of a front end that batches the requests of its clients. Internal.
 *
 * <p>The last argument of a call is a sequence of requests, so a leader can merge calls whose other arguments are equal
 * by concatenating it. The program runs the requests in order, and may stop early. Both methods are part of the
 * program's version, and must be deterministic.
 *
 * @hidden
 */
public interface BatchProgram extends KvProgram {

    /** Whether each call and query of this version gets its {@link CallLimits} as a first argument. */
    default boolean takesLimits() {
        return false;
    }

    /**
     * The number of requests in the last argument of a call.
     *
     * @throws io.quorate.kv.KvException if they are malformed
     */
    int count(Bytes requests);

    /**
     * Splits the reply to merged calls into the replies to each.
     *
     * @param counts the number of requests of each call
     * @return a reply for the first call, and for each further call of which a request has run
     */
    List<Bytes> split(Bytes reply, List<Integer> counts);

    /**
     * The requests in a call that delete or replace many keys at once, each as a short line for an operator. Runs on
     * any thread, without the state, and for every call in a backup, so it must be quick. It is no part of the version,
     * and may throw for a malformed call.
     *
     * @param arguments as {@link #run} gets them
     */
    default List<String> destructiveRequests(List<Bytes> arguments) {
        return List.of();
    }

    /**
     * Whether a call may run a client's code, whose growth neither its size nor its {@link #tryOut trial} tells. It is
     * no part of the version.
     *
     * @param arguments as {@link #run} gets them; they may be malformed
     */
    default boolean runsScripts(List<Bytes> arguments) {
        return false;
    }

    /** The start of a key in printable ASCII, for a line of {@link #destructiveRequests}. */
    static String quote(Bytes key) {
        int shown = Math.min(key.size(), 64);
        StringBuilder text = new StringBuilder("'");
        for (byte each : key.slice(0, shown).toByteArray()) {
            boolean isPlain = each >= ' ' && each <= '~' && each != '\'' && each != '\\';
            text.append(
                    isPlain ? Character.toString(each) : "\\x" + HexFormat.of().toHexDigits(each));
        }
        return text + (shown < key.size() ? "...'" : "'");
    }

    /** The largest reply of a query. It changes no state, so versions need not agree on it. */
    default int queryReplyBytesMax() {
        return ProgramContext.REPLY_BYTES_MAX;
    }

    /** Implements {@link #split} for a reply that has one result for each request that has run. */
    static <R> List<Bytes> shares(List<R> results, List<Integer> counts, Function<List<R>, Bytes> encoder) {
        List<Bytes> shares = new ArrayList<>(counts.size());
        int begin = 0;
        do {
            int end = (int) Math.min(results.size(), (long) begin + counts.get(shares.size()));
            shares.add(encoder.apply(results.subList(begin, end)));
            begin = end;
        } while (begin < results.size() && shares.size() < counts.size());
        return shares;
    }
}
