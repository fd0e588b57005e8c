package io.quorate.kv.resp.enrolment;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Replies;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The roster as this node's replica has it, which may lag.
 *
 * @param lastId the highest id that was given out
 * @param nodes the node of each enrolment, by its id
 */
record RosterView(long lastId, Map<Long, Integer> nodes) {

    static RosterView decode(Bytes reply) {
        List<Long> numbers =
                Replies.leaves(reply).stream().map(Text::requireInteger).toList();
        Map<Long, Integer> nodes = new TreeMap<>();
        for (int i = 1; i < numbers.size(); i += 2) {
            nodes.put(numbers.get(i), numbers.get(i + 1).intValue());
        }
        return new RosterView(numbers.get(0), nodes);
    }

    boolean hasDropped(long id) {
        return id <= lastId && !nodes.containsKey(id);
    }

    RosterView without(long id) {
        Map<Long, Integer> others = new TreeMap<>(nodes);
        others.remove(id);
        return new RosterView(lastId, others);
    }
}
