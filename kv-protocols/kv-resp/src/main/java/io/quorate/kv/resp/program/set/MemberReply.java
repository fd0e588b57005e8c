package io.quorate.kv.resp.program.set;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.wire.Reply;
import java.util.Map;
import java.util.TreeMap;

/** Collects a set of unknown size for a reply. As in Redis, a small set of integers is returned sorted. */
final class MemberReply {

    private final Budget budget;
    private final Reply members;
    private final Map<Long, Bytes> integers = new TreeMap<>();
    private int size;

    MemberReply(Budget budget, Reply target) {
        this.budget = budget;
        this.members = target.another();
    }

    /** Adds a new member, and returns true, so that a visitor continues. */
    boolean add(Bytes member) {
        if (integers.size() == size && size < MemberSet.SORTED_INTEGERS_MAX) {
            MemberSet.addIfInteger(integers, member);
        }
        size++;
        return budget.addTo(members, member);
    }

    void write(Reply reply) {
        reply.set(size);
        if (integers.size() == size) {
            integers.values().forEach(reply::bulk);
        } else {
            reply.append(members);
        }
    }
}
