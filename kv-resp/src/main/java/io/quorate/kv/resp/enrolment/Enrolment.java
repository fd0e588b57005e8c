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
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The enrolment of this front end in the {@link Roster}. It is made when a write first needs it,
 * and again if another node has dropped it. Keeping it costs no writes: each second, the front end
 * looks at the roster in its own replica.
 */
public final class Enrolment implements EnrolledWriter {

    private static final long NONE = 0;
    private static final long CHECK_MILLIS = 1_000;

    private static final Bytes NOT_ENROLLED = Reply.of(new RespError(Roster.NOT_ENROLLED));
    private static final ProgramCall LIST =
            new ProgramCall(
                    RespProgram.NAME,
                    List.of(Bytes.wrap(unitOf(command("roster", List.of())).encode())));

    /** What keeps rows under the enrolment. */
    public interface Tenant {

        /** The enrolment was dropped with all its rows. */
        void onDropped();

        /** Called every second, to retry what has failed. */
        void onCheck();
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

    private final KvNode node;
    private final EventExecutor loop;
    private final Batchers batchers;
    private final Absences absences = new Absences();
    private final List<Tenant> tenants = new ArrayList<>();

    /** The writes that wait for an id. An attempt to enrol is under way while there are any. */
    private final List<Write> waiting = new ArrayList<>();

    private volatile long id = NONE;
    private volatile boolean mayEnrol = true;
    private int dropsUnderWay;

    /** Creates an enrolment whose writes go through these batchers of the event loop. */
    public Enrolment(KvNode node, EventExecutor loop, Batchers batchers) {
        this.node = node;
        this.loop = loop;
        this.batchers = batchers;
    }

    /** Begins the checks of every second. */
    public void start(List<Tenant> all) {
        tenants.addAll(all);
        loop.schedule(this::check, CHECK_MILLIS, TimeUnit.MILLISECONDS);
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
        try {
            loop.execute(task);
        } catch (RejectedExecutionException stopped) {
            // The front end has closed all connections.
        }
    }

    @Override
    public void write(Write write) {
        if (id != NONE) {
            send(write, id);
        } else if (!mayEnrol) {
            write.onRefusal().accept(new RespError("ERR this node cannot enrol at present"));
        } else if (waiting.add(write) && waiting.size() == 1) {
            enrol();
        }
    }

    private void send(Write write, long under) {
        List<Bytes> arguments = new ArrayList<>(List.of(Text.bytes(under)));
        arguments.addAll(write.arguments());
        run(
                Unit.of(write.resp3(), write.database(), command(write.verb(), arguments))
                        .needing(Roster.VERSION),
                reply -> {
                    if (reply.equals(NOT_ENROLLED)) {
                        onDropped(under);
                        write(write);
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
                    takeWaiting().forEach(this::write);
                },
                this::failToEnrol,
                () -> failToEnrol(RespError.outage("no majority has answered")));
    }

    private void failToEnrol(RespError error) {
        mayEnrol = false;
        takeWaiting().forEach(write -> write.onRefusal().accept(error));
    }

    private List<Write> takeWaiting() {
        List<Write> taken = List.copyOf(waiting);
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
        loop.schedule(this::check, CHECK_MILLIS, TimeUnit.MILLISECONDS);
        tenants.forEach(Tenant::onCheck);
        node.queryLocally(LIST, KvNode.QueryPool.READS)
                .thenApply(reply -> UnitResult.decode(reply).get(0))
                .thenAccept(result -> execute(() -> onListed(result)));
    }

    private void onListed(UnitResult result) {
        if (!result.ran()) {
            return;
        }
        mayEnrol = true;
        RosterView roster = RosterView.decode(result.replies().get(0));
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

    private void run(
            Unit unit,
            Consumer<Bytes> onReply,
            Consumer<RespError> onRefusal,
            Runnable onUnknownOutcome) {
        DetachedJobs.run(
                batchers,
                Access.WRITE,
                unit,
                replies -> onReply.accept(replies.get(0)),
                onRefusal,
                onUnknownOutcome);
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
