package io.quorate.kv.resp.acl;

import io.quorate.api.Bytes;
import io.quorate.kv.program.KeyRanges;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.data.Permit;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Cuts a permit down to the ranges that a unit's arguments lie in, so that many grants do not enlarge each request in
 * the log. An excerpt never allows more than its permit.
 */
final class PermitExcerpt {

    /** The commands that use keys or channels which are not among their arguments. */
    private static final Set<String> UNNAMED_KEYS =
            Set.of("dbsize", "keys", "pubsub", "randomkey", "scan", "sort", "sort_ro");

    /** Begins the channels of key-space events, whose names may contain a key. */
    private static final Bytes EVENTS = Text.bytes("__key");

    private PermitExcerpt() {}

    /** The part of a permit that a unit without a script needs; empty if it needs all. */
    static Optional<Permit> of(Permit whole, Unit unit) {
        if (unit.steps().stream().map(Unit.Step::request).anyMatch(PermitExcerpt::needsAll)) {
            return Optional.empty();
        }
        return Optional.of(new Permit(
                named(whole.readable(), unit),
                named(whole.writable(), unit),
                named(whole.subscribable(), unit),
                named(whole.publishable(), unit),
                whole.databases(),
                whole.mayDestroy(),
                whole.forbidden()));
    }

    private static boolean needsAll(Request request) {
        String command = request.word(0);
        return UNNAMED_KEYS.contains(command)
                || (command.endsWith("publish") && request.get(1).startsWith(EVENTS));
    }

    private static KeyRanges named(KeyRanges ranges, Unit unit) {
        if (ranges.isAll() || ranges.isEmpty()) {
            return ranges;
        }
        List<Bytes> bounds = ranges.bounds();
        BitSet kept = new BitSet();
        for (Unit.Step step : unit.steps()) {
            for (Bytes argument : step.request().from(1)) {
                int found = Collections.binarySearch(bounds, argument);
                int below = found >= 0 ? found : -found - 2;
                if (below % 2 == 0) {
                    kept.set(below, Math.min(below + 2, bounds.size()));
                }
            }
        }
        return new KeyRanges(kept.stream().mapToObj(bounds::get).toList());
    }
}
