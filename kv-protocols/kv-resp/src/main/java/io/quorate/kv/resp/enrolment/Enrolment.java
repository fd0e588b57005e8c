package io.quorate.kv.resp.enrolment;

import io.netty.util.concurrent.EventExecutor;
import io.quorate.api.Bytes;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.resp.batch.Batchers;
import io.quorate.kv.resp.batch.DetachedJobs;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.roster.Roster;
import io.quorate.kv.resp.program.wire.Replies;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The enrolment of this front end in the {@link Roster}. It is made when a write first needs it, and again if another
 * node has dropped it. Keeping it costs no writes: each second, the front end looks at the roster in its own replica.
 *
 * <p>An enrolment that may rest drops itself when its tenants are idle, and makes no checks while the roster is empty.
 */
public final class Enrolment implements EnrolledWriter {

    private static final long NONE = 0;
    private static final long CHECK_MILLIS = 1_000;

    private static final int IDLE_CHECKS_MAX = 10;
    private static final Bytes NOT_ENROLLED = Reply.of(new RespError(Roster.NOT_ENROLLED));
    private static final Bytes LOST_REPLY = Reply.of(new RespError(Roster.LOST_REPLY));
    private static final ProgramCall LIST = new ProgramCall(
            RespProgram.NAME,
            List.of(Bytes.wrap(unitOf(command("roster", List.of())).encode())));

    /** What keeps rows under the enrolment. */
    public interface Tenant {

        /** The enrolment was dropped with all its rows. */
        void onDropped();

        /** Called every second, to retry what has failed. */
        void onCheck();

        /** Whether it has no rows, and needs no checks before its next {@link Enrolment#execute}. */
        boolean isIdle();
    }

    /** Hears that a write has not run, since its enrolment was dropped. */
    public interface DropListener {
        /** @param hasLostReply see {@link Roster#LOST_REPLY} */
        void onDropped(boolean hasLostReply);
    }

    /**
     * A subcommand of CLIENT, whose arguments follow the enrolment's id.
     *
     * @param onRefusal runs if the write has had no effect
     * @param onUnknownOutcome runs if that is not known
     */
    public record Write(
            int database,
            boolean resp3,
            String verb,
            List<Bytes> arguments,
            Consumer<Bytes> onReply,
            Consumer<RespError> onRefusal,
            Runnable onUnknownOutcome) {}

    private record AwaitedId(LongConsumer onId, Consumer<RespError> onRefusal) {}

    private final KvNode node;
    private final EventExecutor loop;
    private final Batchers batchers;
    private final Absences absences = new Absences();
    private final List<Tenant> tenants = new ArrayList<>();

    /** The writes that wait for an id. An attempt to enrol is under way while there are any. */
    private final List<AwaitedId> waiting = new ArrayList<>();

    private volatile long id = NONE;
    private volatile boolean mayEnrol = true;
    private int dropsUnderWay;
    private boolean mayRest;
    private boolean isStopped;

    /** Null while resting. */
    private @Nullable Future<?> nextCheck;

    /** Counts the reasons to stay awake, so that a check from before the latest is not trusted. */
    private long wakes;

    private int idleChecks;

    /** Creates an enrolment whose writes go through these batchers of the event loop. */
    public Enrolment(KvNode node, EventExecutor loop, Batchers batchers) {
        this.node = node;
        this.loop = loop;
        this.batchers = batchers;
    }

    /** Begins the checks of every second. */
    public void start(List<Tenant> all, boolean mayRest) {
        tenants.addAll(all);
        this.mayRest = mayRest;
        wake();
    }

    /** Resumes the checks. Thread-safe. */
    void wake() {
        execute(() -> {});
    }

    /** Ends the checks for good. Thread-safe. */
    public void stop() {
        submit(() -> {
            isStopped = true;
            rest();
        });
    }

    private void stayAwake() {
        wakes++;
        idleChecks = 0;
        if (nextCheck == null && !isStopped) {
            scheduleCheck();
        }
    }

    private void scheduleCheck() {
        nextCheck = loop.schedule(this::check, CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void rest() {
        if (nextCheck != null) {
            nextCheck.cancel(false);
            nextCheck = null;
        }
    }

    public boolean hasId(long other) {
        return id == other;
    }

    @Override
    public boolean isAvailable() {
        return (id != NONE || mayEnrol) && node.servingState().isServing();
    }

    @Override
    public boolean isCutOff() {
        ServingState state = node.servingState();
        return !state.isServing() && state != ServingState.ELECTING;
    }

    @Override
    public void execute(Runnable task) {
        submit(() -> {
            stayAwake();
            task.run();
        });
    }

    private void submit(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException stopped) {
            // The front end has closed all connections.
        }
    }

    @Override
    public void write(Write write) {
        withId(under -> send(write, under, hasLostReply -> write(write)), write.onRefusal());
    }

    /** Passes on the id of the present enrolment, which is made first if there is none. */
    public void withId(LongConsumer onId, Consumer<RespError> onRefusal) {
        if (id != NONE) {
            onId.accept(id);
        } else if (!mayEnrol) {
            onRefusal.accept(new RespError("ERR this node cannot enrol at present"));
        } else if (waiting.add(new AwaitedId(onId, onRefusal)) && waiting.size() == 1) {
            enrol();
        }
    }

    /** Sends a write under the present enrolment, or under an earlier one. */
    public void send(Write write, long under, DropListener listener) {
        List<Bytes> arguments = new ArrayList<>(List.of(Text.bytes(under)));
        arguments.addAll(write.arguments());
        run(
                Unit.of(write.resp3(), write.database(), command(write.verb(), arguments))
                        .needing(Roster.VERSION),
                reply -> {
                    if (reply.equals(NOT_ENROLLED) || reply.equals(LOST_REPLY)) {
                        onDropped(under);
                        listener.onDropped(reply.equals(LOST_REPLY));
                    } else {
                        write.onReply().accept(reply);
                    }
                },
                write.onRefusal(),
                write.onUnknownOutcome());
    }

    private void enrol() {
        run(
                unitOf(command("enrol", List.of(Text.bytes(node.status().getNode())))),
                reply -> {
                    id = Replies.integer(reply);
                    takeWaiting().forEach(write -> withId(write.onId(), write.onRefusal()));
                },
                this::failToEnrol,
                () -> failToEnrol(RespError.outage("no majority has answered")));
    }

    private void failToEnrol(RespError error) {
        mayEnrol = false;
        takeWaiting().forEach(write -> write.onRefusal().accept(error));
    }

    private List<AwaitedId> takeWaiting() {
        List<AwaitedId> taken = List.copyOf(waiting);
        waiting.clear();
        return taken;
    }

    private void onDropped(long dropped) {
        if (id == dropped) {
            id = NONE;
            tenants.forEach(Tenant::onDropped);
        }
    }

    private void check() {
        scheduleCheck();
        tenants.forEach(Tenant::onCheck);
        long wakesBefore = wakes;
        node.queryLocally(LIST, KvNode.QueryPool.READS)
                .thenApply(reply -> UnitResult.decode(reply).get(0))
                .thenAccept(result -> submit(() -> onListed(result, wakesBefore)));
    }

    private void onListed(UnitResult result, long wakesBefore) {
        if (isStopped) {
            return;
        }
        // A version of the program without a roster refuses the query.
        boolean isEmpty = true;
        if (result.ran()) {
            RosterView roster = RosterView.decode(result.replies().get(0));
            isEmpty = roster.nodes().isEmpty();
            review(roster);
        }
        if (mayRest && wakes == wakesBefore && isIdle()) {
            onIdle(isEmpty);
        }
    }

    private boolean isIdle() {
        return dropsUnderWay == 0 && waiting.isEmpty() && tenants.stream().allMatch(Tenant::isIdle);
    }

    private void onIdle(boolean isRosterEmpty) {
        if (id == NONE && isRosterEmpty) {
            rest();
        } else if (id != NONE && ++idleChecks >= IDLE_CHECKS_MAX) {
            idleChecks = 0;
            drop(id);
        }
    }

    private void review(RosterView roster) {
        mayEnrol = true;
        if (id != NONE && roster.hasDropped(id)) {
            onDropped(id);
        }
        if (dropsUnderWay == 0 && waiting.isEmpty()) {
            absences.find(roster.without(id), node::status).forEach(this::drop);
        }
    }

    private void drop(long absent) {
        dropsUnderWay++;
        run(
                unitOf(command("drop", List.of(Text.bytes(absent)))),
                reply -> dropsUnderWay--,
                error -> dropsUnderWay--,
                () -> dropsUnderWay--);
    }

    private void run(Unit unit, Consumer<Bytes> onReply, Consumer<RespError> onRefusal, Runnable onUnknownOutcome) {
        DetachedJobs.run(
                batchers, Access.WRITE, unit, replies -> onReply.accept(replies.get(0)), onRefusal, onUnknownOutcome);
    }

    private static Unit unitOf(Request request) {
        return Unit.of(false, 0, request).needing(Roster.VERSION);
    }

    private static Request command(String verb, List<Bytes> arguments) {
        List<Bytes> parts = new ArrayList<>(List.of(Text.bytes("client"), Text.bytes(verb)));
        parts.addAll(arguments);
        return new Request(parts);
    }
}
