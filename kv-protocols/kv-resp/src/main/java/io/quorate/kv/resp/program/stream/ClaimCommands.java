package io.quorate.kv.resp.program.stream;

import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** XCLAIM and XAUTOCLAIM. */
final class ClaimCommands {

    private static final long COUNT_DEFAULT = 100;
    private static final long COUNT_MAX = Long.MAX_VALUE / 16;

    /** XAUTOCLAIM examines at most this many pending entries for each one that it may claim. */
    private static final long TRIES_PER_CLAIM = 10;

    /** The options that follow the ids of XCLAIM. */
    private static final class Options {
        boolean forces;
        boolean isJustId;
        long deliveredMillis;
        long deliveries = -1;
        StreamId lastId = StreamId.MIN;

        Options(Request request, int first, long nowMillis) {
            deliveredMillis = nowMillis;
            for (int i = first; i < request.size(); i++) {
                String option = request.word(i);
                if (option.equals("force")) {
                    forces = true;
                } else if (option.equals("justid")) {
                    isJustId = true;
                } else if (i + 1 < request.size() && parseValue(request, i, nowMillis)) {
                    i++;
                } else {
                    throw new RespError("ERR Unrecognized XCLAIM option '" + request.text(i) + "'");
                }
            }
            if (deliveredMillis < 0 || deliveredMillis > nowMillis) {
                deliveredMillis = nowMillis;
            }
        }

        /** Parses an option that has a value, and returns whether it is known. */
        private boolean parseValue(Request request, int at, long nowMillis) {
            switch (request.word(at)) {
                case "idle" -> deliveredMillis = nowMillis - number(request, at + 1, "IDLE option");
                case "time" -> deliveredMillis = number(request, at + 1, "TIME option");
                case "retrycount" -> deliveries = number(request, at + 1, "RETRYCOUNT option");
                case "lastid" -> lastId = IdSyntax.id(request.get(at + 1));
                default -> {
                    return false;
                }
            }
            return true;
        }
    }

    private ClaimCommands() {}

    static List<DataCommand> all() {
        return List.of(write("xclaim", -6, ClaimCommands::claim), write("xautoclaim", -6, ClaimCommands::autoClaim));
    }

    private static long number(Request request, int index, String what) {
        String command = request.word(0).toUpperCase(Locale.ROOT);
        return request.integer(
                index, Long.MIN_VALUE, Long.MAX_VALUE, "ERR Invalid " + what + " argument for " + command);
    }

    private static void claim(Database db, Request request, Reply reply) {
        StoredStream stream = new StoredStream(db, request.get(1));
        ConsumerGroup group = ConsumerGroup.required(stream, request);
        long idleMillisMin = number(request, 4, "min-idle-time");
        List<StreamId> ids = request.from(5).stream()
                .map(IdSyntax::tryId)
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream)
                .toList();
        Options options = new Options(request, 5 + ids.size(), stream.nowMillis());
        Claim.Terms terms = new Claim.Terms(
                request.get(3), idleMillisMin, options.isJustId, options.deliveredMillis, options.deliveries);
        Claim claim = new Claim(stream, group, terms, reply);
        if (options.lastId.isAfter(group.position().lastDeliveredId())) {
            group.moveTo(
                    new ConsumerGroup.Position(options.lastId, group.position().entriesRead()));
        }
        for (StreamId id : ids) {
            PendingEntry pending = group.findPending(id);
            if (pending != null) {
                claim.tryToTake(pending);
            } else if (options.forces) {
                claim.force(id);
            }
        }
        claim.writeClaimed(reply);
    }

    private static void autoClaim(Database db, Request request, Reply reply) {
        long idleMillisMin = number(request, 4, "min-idle-time");
        StreamId start = IdSyntax.start(request.get(5));
        long count = COUNT_DEFAULT;
        boolean isJustId = false;
        for (int i = 6; i < request.size(); i++) {
            switch (request.word(i)) {
                case "count" -> count = request.integer(++i, 1, COUNT_MAX, "ERR COUNT must be > 0");
                case "justid" -> isJustId = true;
                default -> throw RespError.syntax();
            }
        }
        StoredStream stream = new StoredStream(db, request.get(1));
        ConsumerGroup group = ConsumerGroup.required(stream, request);
        Claim.Terms terms = new Claim.Terms(request.get(3), idleMillisMin, isJustId, stream.nowMillis(), -1);
        Claim claim = new Claim(stream, group, terms, reply);
        Elements dropped = new Elements(db.budget(), reply);
        reply.array(3).bulk(sweep(group, claim, start, count, dropped).toString());
        claim.writeClaimed(reply);
        dropped.writeArray(reply);
    }

    /** Tries to claim the pending entries from an id on. Returns the id at which to continue; 0-0 at the end. */
    private static StreamId sweep(ConsumerGroup group, Claim claim, StreamId start, long count, Elements dropped) {
        Section.Range range = group.pending().between(start, StreamId.MAX);
        StreamId next = range.size() == 0 ? null : group.pending().idAt(range.from());
        long left = count;
        for (long tries = count * TRIES_PER_CLAIM; next != null && tries > 0 && left > 0; tries--) {
            Claim.Outcome outcome = claim.tryToTake(Objects.requireNonNull(group.findPending(next)));
            if (outcome == Claim.Outcome.DROPPED) {
                dropped.add().bulk(next.toString());
            }
            left -= outcome == Claim.Outcome.NOT_IDLE ? 0 : 1;
            range = group.pending().after(next);
            next = range.size() == 0 ? null : group.pending().idAt(range.from());
        }
        return next == null ? StreamId.MIN : next;
    }
}
