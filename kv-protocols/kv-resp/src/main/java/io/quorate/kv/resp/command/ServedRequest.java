package io.quorate.kv.resp.command;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.access.AuditEvent;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.meter.KeyName;
import io.quorate.kv.protocol.meter.MeteredRequest;
import io.quorate.kv.protocol.meter.RequestKind;
import io.quorate.kv.protocol.meter.RequestOutcome;
import io.quorate.kv.resp.acl.Privileges;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.data.UnitReport;
import io.quorate.kv.resp.program.wire.Replies;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One request of a client, on its way to the meters and the audit log. */
final class ServedRequest implements Job.Observer, MeteredRequest {

    private static final Set<String> FLUSHES = Set.of("flushall", "flushdb", "swapdb", "script|flush");
    private static final Pattern WITH_SECRETS = Pattern.compile("auth|hello|config\\|set|acl\\|.*|command\\|getkeys.*");
    private static final Bytes REDACTED = Text.bytes("(redacted)");

    private static final byte[] NO_UNIT = {};

    /** A larger request is not kept beside its encoded unit. */
    private static final int KEPT_BYTES_MAX = 256;

    private static final int CODE_LETTERS_MAX = 32;

    private final Client client;
    private final Privileges user;
    private final Identity.Login login;
    private final @Nullable ClientCommand command;
    private final String name;
    private final int database;
    private final long arrivalNanos;
    private final boolean mayFlush;
    private @Nullable Request request;
    private byte[] unit = NO_UNIT;
    private RequestKind kind = RequestKind.OTHER;

    /** The outcome that an error reply stands for. */
    private RequestOutcome ofError = RequestOutcome.INVALID;

    private long replyBytes;
    private boolean isRecorded;

    /** Begins to serve a request. Its command is null if it is unknown or malformed. */
    ServedRequest(Client client, @Nullable ClientCommand command, Request request, long arrivalNanos) {
        this.client = client;
        this.user = client.privileges();
        this.login = client.identity().login();
        this.command = command;
        this.name = command != null ? command.name() : Commands.nameOf(request);
        this.database = client.database();
        this.request = request;
        this.arrivalNanos = arrivalNanos;
        this.mayFlush = isFlush(name) || client.transaction().hasFlush();
    }

    Job observe(Job job, boolean isRejected) {
        unit = job.unit();
        ofError = isRejected ? RequestOutcome.REJECTED : RequestOutcome.INVALID;
        Access access = command == null || client.isInTransaction() ? null : command.access();
        if (access != null || (name.equals("exec") && unit.length > 0)) {
            kind = job.writes() || access == Access.WRITE ? RequestKind.WRITE : RequestKind.READ;
        }
        if (access != null && unit.length > KEPT_BYTES_MAX) {
            request = null;
        }
        return job.observedBy(this);
    }

    @Override
    public boolean hasSameRights() {
        return user.isSameAs(login.current());
    }

    @Override
    public void onResult(List<Bytes> replies, @Nullable Bytes report) {
        if (report != null) {
            client.audit(user).onReport(name, UnitReport.decode(report));
        } else if (mayFlush && replies.contains(Reply.OK)) {
            auditFlushes(
                    AuditEvent.Outcome.DONE,
                    step -> step < replies.size() && replies.get(step).equals(Reply.OK));
        }
    }

    static boolean isFlush(String command) {
        return FLUSHES.contains(command);
    }

    private void auditFlushes(AuditEvent.Outcome outcome, IntPredicate hasRun) {
        List<Unit.Step> steps = steps();
        for (int i = 0; i < steps.size(); i++) {
            String step = Commands.nameOf(steps.get(i).request());
            if (FLUSHES.contains(step) && hasRun.test(i)) {
                client.audit(user).onUnreportedFlush(step, steps.get(i).database(), outcome);
            }
        }
    }

    private List<Unit.Step> steps() {
        return unit.length == 0
                ? List.of()
                : Unit.decode(Bytes.wrap(unit), 0).orElseThrow().steps();
    }

    @Override
    public void onWaited() {
        kind = RequestKind.WAIT;
    }

    @Override
    public void onFailure(RequestOutcome outcome) {
        ofError = outcome;
        if (outcome == RequestOutcome.UNKNOWN) {
            if (mayFlush) {
                auditFlushes(AuditEvent.Outcome.UNKNOWN, step -> true);
            }
            record(outcome, "");
        }
    }

    @Override
    public void onReply(Bytes start, long bytes) {
        replyBytes = bytes;
        if (!start.isEmpty() && Replies.isError(start)) {
            String code = codeOf(start);
            record(
                    switch (code) {
                        case "CLUSTERDOWN", "OOM" ->
                            name.startsWith("eval") && ofError == RequestOutcome.INVALID
                                    ? ofError
                                    : RequestOutcome.REFUSED;
                        case "NOPERM", "EXECABORT" -> RequestOutcome.REJECTED;
                        default -> ofError;
                    },
                    code);
        } else {
            if (kind != RequestKind.OTHER && start.size() == bytes) {
                client.server().statistics().countLookups(name, start);
            }
            boolean isConflict = name.equals("exec") && Replies.isNil(start);
            record(isConflict ? RequestOutcome.CONFLICT : RequestOutcome.OK, "");
        }
    }

    /** The first word of an error, if it is a code. A script may put anything there. */
    private static String codeOf(Bytes error) {
        int end = 1;
        while (end < Math.min(error.size() - 1, CODE_LETTERS_MAX) && error.get(end) >= 'A' && error.get(end) <= 'Z') {
            end++;
        }
        return end > 1 && error.get(end) <= ' ' ? Text.of(error.slice(1, end)) : "ERR";
    }

    private void record(RequestOutcome outcome, String code) {
        if (!isRecorded) {
            isRecorded = true;
            client.server().meter().command(name).record(this, kind, outcome, code, arrivalNanos);
        }
    }

    int database() {
        return database;
    }

    /** As in Redis, MONITOR shows no request that was rejected, and not itself. */
    boolean isMonitored() {
        return ofError != RequestOutcome.REJECTED && !name.equals("monitor");
    }

    @Override
    public Requester requester() {
        return client.requester(user);
    }

    @Override
    public KeyName key() {
        if (command == null) {
            return KeyName.NONE;
        }
        return request == null || name.equals("exec") ? FirstKey.of(steps()) : FirstKey.of(database, request);
    }

    @Override
    public long bytes() {
        return replyBytes + (request == null ? unit.length : Math.max(unit.length, request.bytes()));
    }

    @Override
    public List<Bytes> arguments() {
        Request whole =
                request != null ? request : FirstKey.ofClient(steps()).get(0).request();
        boolean mayHaveSecret = command == null || WITH_SECRETS.matcher(name).matches();
        if (!mayHaveSecret) {
            return whole.parts();
        }
        List<Bytes> words = new ArrayList<>(
                Stream.of(name.split("\\|", -1)).map(Text::bytes).toList());
        if (whole.size() > words.size()) {
            words.add(REDACTED);
        }
        return words;
    }

    @Override
    public long fingerprint() {
        return Culprits.fingerprint(unit);
    }
}
