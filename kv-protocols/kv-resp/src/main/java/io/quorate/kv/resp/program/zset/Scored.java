package io.quorate.kv.resp.program.zset;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.data.Ranking;
import io.quorate.kv.resp.program.wire.Reply;
import java.util.Comparator;

/** A member of a sorted set, with its score. */
public record Scored(Bytes member, double score) {

    /** The order of a sorted set. Adding 0 makes -0 equal to 0. */
    private static final Comparator<Scored> ORDER =
            Comparator.comparingDouble((Scored each) -> each.score + 0.0).thenComparing(Scored::member);

    /** The cost of formatting a fractional score. Exact formatting takes much longer than copying the digits. */
    private static final int FRACTION_STEPS = 512;

    /** Creates an empty collection that sorts members by score, and equal scores by member. */
    static Ranking<Scored> ranking(Budget budget) {
        return new Ranking<>(budget, ORDER, each -> each.member.size(), Long.MAX_VALUE);
    }

    /** Begins a list of members in a reply. Call {@link #write} for each member afterwards. */
    static void beginList(Reply reply, long size, boolean withScores) {
        int elements = (int) Math.min(size, Integer.MAX_VALUE / 2);
        if (withScores) {
            reply.pairs(elements);
        } else {
            reply.array(elements);
        }
    }

    /** Writes an element of a list of members. */
    void write(Budget budget, Reply reply, boolean withScore) {
        if (withScore) {
            writeBoth(budget, reply.pair());
        } else {
            budget.addTo(reply, member);
        }
    }

    /** Writes the member and then the score. */
    void writeBoth(Budget budget, Reply reply) {
        writeScore(budget, reply.bulk(member), score);
    }

    static void writeScore(Budget budget, Reply reply, double score) {
        chargeFormatting(budget, score);
        budget.checkReplySize(reply.real(score).size());
    }

    static void chargeFormatting(Budget budget, double score) {
        if ((long) score != score) {
            budget.spend(FRACTION_STEPS + 8L * Math.abs(Math.getExponent(score)));
        }
    }
}
