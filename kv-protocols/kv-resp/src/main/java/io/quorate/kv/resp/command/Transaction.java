package io.quorate.kv.resp.command;

import io.quorate.api.Bytes;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.data.DatabaseKey;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The watched keys of a connection, and the commands that it has queued since MULTI. Together they must fit into the
 * memory of one call.
 */
final class Transaction {

    private static final Bytes QUEUED = Text.bytes("+QUEUED\r\n");

    /** The approximate object overhead of one string. */
    private static final int OBJECT_BYTES = 64;

    record Queued(ClientCommand.Queueable command, Request request) {}

    private final int bytesMax;
    private final Map<DatabaseKey, Unit.Watch> watches = new LinkedHashMap<>();
    private final List<Queued> queue = new ArrayList<>();
    private volatile int length = -1;
    private long bytes;
    private long strings;
    private boolean failed;
    private boolean missesWatch;
    private boolean hasFlush;

    Transaction(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    boolean isOpen() {
        return length >= 0;
    }

    /** The number of queued commands; -1 before MULTI. Safe to call from any thread. */
    int length() {
        return length;
    }

    long heldBytes() {
        return bytes + OBJECT_BYTES * strings;
    }

    /** Whether a queued command empties or swaps databases. */
    boolean hasFlush() {
        return hasFlush;
    }

    /** Whether a WATCH, even a failed one, guards the next transaction. */
    boolean isWatching() {
        return missesWatch || !watches.isEmpty();
    }

    void open() {
        length = 0;
    }

    Job queue(ClientCommand.Queueable command, Request request) {
        if (!reserve(new Unit.Step(0, request).bytes(), request.size())) {
            markFailed();
            throw tooLarge();
        }
        queue.add(new Queued(command, request));
        length = queue.size();
        hasFlush |= ServedRequest.isFlush(command.name());
        return Job.answered(QUEUED);
    }

    /**
     * Records the watched keys of a WATCH with their stamps, and returns the reply. A stamp comes from the program, and
     * changes whenever its key does. A key that is already watched keeps its first stamp.
     */
    Bytes watch(int database, List<Bytes> keys, Bytes stamps) {
        int size = Unit.Watch.STAMP_BYTES;
        for (int i = 0; i < keys.size(); i++) {
            // Copy the stamp: a slice would keep the reply of the whole batch in memory.
            Bytes stamp = Bytes.wrap(stamps.slice(i * size, (i + 1) * size).toByteArray());
            Unit.Watch watch = new Unit.Watch(database, keys.get(i), stamp);
            DatabaseKey key = new DatabaseKey(database, watch.key());
            if (!watches.containsKey(key) && !reserve(watch.bytes(), 2)) {
                return watchFailed(tooLarge());
            }
            watches.putIfAbsent(key, watch);
        }
        return Reply.OK;
    }

    /**
     * Records that a WATCH failed, so that the next EXEC fails too. The client may have pipelined that EXEC already,
     * and it must not run without the watch.
     */
    Bytes watchFailed(RespError error) {
        missesWatch = true;
        return Reply.of(error);
    }

    private boolean reserve(int moreBytes, int moreStrings) {
        if (heldBytes() + moreBytes + (long) OBJECT_BYTES * moreStrings > bytesMax) {
            return false;
        }
        bytes += moreBytes;
        strings += moreStrings;
        return true;
    }

    private RespError tooLarge() {
        return RespError.tooLarge("transaction", bytesMax, CallLimits.BYTES_SETTING);
    }

    /** Throws if a transaction is open, and marks that transaction so that EXEC fails. */
    void requireClosed() {
        if (isOpen()) {
            markFailed();
            throw new RespError("ERR Command not allowed inside a transaction");
        }
    }

    void markFailed() {
        failed = isOpen();
    }

    /** Ends the transaction with EXEC. */
    Job execute(Client client) {
        try {
            if (failed || missesWatch) {
                throw new RespError("EXECABORT Transaction discarded because of previous errors.");
            }
            return new ExecRequest(client, queue).job(List.copyOf(watches.values()));
        } finally {
            clear();
        }
    }

    void clear() {
        watches.clear();
        queue.clear();
        length = -1;
        bytes = 0;
        strings = 0;
        failed = false;
        missesWatch = false;
        hasFlush = false;
    }
}
