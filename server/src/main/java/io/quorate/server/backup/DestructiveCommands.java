package io.quorate.server.backup;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvOperation;
import io.quorate.kv.Mutation;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.Programs;
import io.quorate.kv.protocol.access.AuditLog;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.state.LimitedCall;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the requests in a logged command that delete or replace many keys at once. It has no state, so it also finds
 * those that were refused, or had nothing to delete. Thread-safe.
 */
public final class DestructiveCommands implements KvCommand.Action.Handler<List<String>> {
    private final Programs programs;

    public DestructiveCommands(Programs programs) {
        this.programs = programs;
    }

    /** A line for each such request. */
    public List<String> in(Bytes command) {
        try {
            return KvCommandCodec.decode(command).action().dispatch(this);
        } catch (RuntimeException malformed) {
            return List.of();
        }
    }

    @Override
    public List<String> onWrite(KvCommand.Write write) {
        return write.operation() instanceof KvOperation.DropColumnFamily drop
                ? List.of("drop " + familyOf(drop.columnFamily()))
                : List.of();
    }

    @Override
    public List<String> onCommit(KvCommand.Commit commit) {
        List<String> lines = new ArrayList<>();
        int deletions = 0;
        for (Mutation mutation : commit.transaction().mutations()) {
            if (mutation instanceof Mutation.DeleteRange range) {
                lines.add("delete the keys of %s from '%s' to %s"
                        .formatted(
                                familyOf(range.columnFamily()),
                                Grants.text(range.key()),
                                range.end()
                                        .map(end -> "'" + Grants.text(end) + "'")
                                        .orElse("the end")));
            } else if (mutation instanceof Mutation.Delete) {
                deletions++;
            }
        }
        if (deletions >= AuditLog.LARGE_DELETION_KEYS) {
            lines.add("delete " + deletions + " keys");
        }
        return lines;
    }

    private static String familyOf(String name) {
        return "column family '" + Grants.text(Bytes.utf8(name)) + "'";
    }

    @Override
    public List<String> onRun(KvCommand.Run run) {
        KvCommand.Run call = LimitedCall.callIn(run).orElse(run);
        return programs.all().get(call.program()) instanceof BatchProgram program
                ? program.destructiveRequests(call.arguments())
                : List.of();
    }

    @Override
    public List<String> onOpenSession(KvCommand.OpenSession open) {
        return List.of();
    }

    @Override
    public List<String> onEndSession(KvCommand.EndSession end) {
        return List.of();
    }

    @Override
    public List<String> onTick(KvCommand.Tick tick) {
        return List.of();
    }
}
