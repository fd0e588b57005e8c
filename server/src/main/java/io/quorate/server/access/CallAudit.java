package io.quorate.server.access;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.access.AuditEvent;
import io.quorate.kv.protocol.access.AuditEvent.Kind;
import io.quorate.kv.protocol.access.AuditEvent.Outcome;
import io.quorate.kv.protocol.access.AuditLog;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.v1.Mutation;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Decides which calls of Quorate's own protocol go to the audit log, and records them. */
public final class CallAudit {

    /** A transaction that deletes more ranges counts as large, without a look at them. */
    private static final int COUNTED_RANGES_MAX = 16;

    private static final Duration PROGRAM_PERIOD = Duration.ofMinutes(1);

    /** Reads a range as it was at a version. */
    public interface Past {
        CompletionStage<RangeResult> range(RangeQuery query, long version);
    }

    private final AuditLog log;
    private final Past past;
    private final Cache<List<Object>, Boolean> recentPrograms = CacheBuilder.newBuilder()
            .expireAfterWrite(PROGRAM_PERIOD)
            .maximumSize(1_000)
            .build();

    public CallAudit(AuditLog log, Past past) {
        this.log = log;
        this.past = past;
    }

    AuditLog log() {
        return log;
    }

    /** Whether a call may have to be recorded. Cheap. */
    static boolean concerns(KvMethod<?, ?> method, Message request) {
        if (request instanceof WriteRequest write) {
            return write.hasDropColumnFamily()
                    || DataRules.FRONT_END_PROGRAMS.contains(DataRules.programOf(write))
                    || write.getCommit().getMutationsCount() >= AuditLog.LARGE_DELETION_KEYS
                    || (write.hasCommit()
                            && !mutations(write, Mutation.Kind.DELETE_RANGE).isEmpty());
        }
        return MethodRules.of(method).audit() == MethodRules.Audit.AUDITED;
    }

    /** Records a call that it {@link #concerns}, once that has ended, or its stream has begun. */
    void record(
            Requester who,
            KvMethod<?, ?> method,
            Message request,
            @Nullable Message reply,
            @Nullable Throwable failure) {
        if (failure != null && KvFailure.of(failure).detail().getCode().equals(KvErrorCode.NOT_LEADER)) {
            return;
        }
        Outcome outcome = Outcome.of(failure);
        if (request instanceof WriteRequest write) {
            OptionalLong version =
                    reply instanceof WriteReply done ? OptionalLong.of(done.getVersion()) : OptionalLong.empty();
            record(who, write, outcome, version);
        } else {
            String target = TextFormat.printer().emittingSingleLine(true).printToString(request);
            log.record(who, new AuditEvent(Kind.ADMIN, method.name(), target.strip(), outcome));
        }
    }

    private void record(Requester who, WriteRequest write, Outcome outcome, OptionalLong version) {
        OptionalLong unknown = OptionalLong.empty();
        if (write.hasDropColumnFamily()) {
            String family = quote(write.getDropColumnFamily().getName());
            log.record(who, new AuditEvent(Kind.FLUSH, "DropColumnFamily", family, outcome, unknown, version));
        } else if (write.hasProgramCall()) {
            String program = write.getProgramCall().getProgram();
            if (recentPrograms.asMap().putIfAbsent(List.of(who, program), true) == null) {
                log.record(who, new AuditEvent(Kind.ADMIN, "ProgramCall", program, outcome, unknown, version));
            }
        } else if (outcome != Outcome.FAILED) {
            AuditEvent event = new AuditEvent(Kind.DELETION, "Commit", deleted(write), outcome, unknown, version);
            isLargeDeletion(write, version).thenAccept(isLarge -> {
                if (isLarge) {
                    log.record(who, event);
                }
            });
        }
    }

    /** The reply has no count, so this reads what the ranges held. In doubt, they were large. */
    private CompletionStage<Boolean> isLargeDeletion(WriteRequest write, OptionalLong version) {
        List<Mutation> ranges = mutations(write, Mutation.Kind.DELETE_RANGE);
        if (!ranges.isEmpty() && (version.isEmpty() || ranges.size() > COUNTED_RANGES_MAX)) {
            return CompletableFuture.completedFuture(true);
        }
        CompletionStage<Integer> keys = CompletableFuture.completedFuture(
                mutations(write, Mutation.Kind.DELETE).size());
        for (Mutation range : ranges) {
            keys = keys.thenCompose(sum -> past.range(firstKeys(range), version.getAsLong() - 1)
                    .thenApply(held -> sum + held.entries().size()));
        }
        return keys.handle((sum, failure) -> sum == null || sum >= AuditLog.LARGE_DELETION_KEYS);
    }

    private static RangeQuery firstKeys(Mutation range) {
        return new RangeQuery(
                range.getColumnFamily(),
                DataRules.bytes(range.getKey()),
                DataRules.end(range.hasEnd(), range.getEnd()),
                AuditLog.LARGE_DELETION_KEYS,
                false,
                true);
    }

    private static String deleted(WriteRequest write) {
        List<String> parts = new ArrayList<>();
        List<Mutation> keys = mutations(write, Mutation.Kind.DELETE);
        if (!keys.isEmpty()) {
            Mutation first = keys.get(0);
            parts.add("%d keys, the first %s in %s"
                    .formatted(
                            keys.size(),
                            Grants.quote(DataRules.bytes(first.getKey())),
                            quote(first.getColumnFamily())));
        }
        mutations(write, Mutation.Kind.DELETE_RANGE).stream()
                .limit(COUNTED_RANGES_MAX)
                .map(CallAudit::describe)
                .forEach(parts::add);
        return String.join("; ", parts);
    }

    private static String describe(Mutation range) {
        return Grants.describe(DataRules.bytes(range.getKey()), DataRules.end(range.hasEnd(), range.getEnd()))
                + " in "
                + quote(range.getColumnFamily());
    }

    private static List<Mutation> mutations(WriteRequest write, Mutation.Kind kind) {
        List<Mutation> found = new ArrayList<>(0);
        for (Mutation mutation : write.getCommit().getMutationsList()) {
            if (mutation.getKind() == kind) {
                found.add(mutation);
            }
        }
        return found;
    }

    private static String quote(String name) {
        return Grants.quote(Bytes.utf8(name));
    }
}
