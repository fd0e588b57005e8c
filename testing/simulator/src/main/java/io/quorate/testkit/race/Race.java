package io.quorate.testkit.race;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadResult;
import io.quorate.testkit.race.Course.Happening;
import io.quorate.testkit.sim.Fleet;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Measures the speed of one engine in one scenario, in virtual time. The nodes run the real host on ordered links. The
 * network and the disks take time, processors next to none. Node 1 leads when the first command comes. The same seed
 * gives the same run.
 *
 * @param <M> has no use, and is part of the released signature
 */
// Removing the type parameter would break sources that name it.
@SuppressWarnings("UnusedTypeParameter")
public final class Race<M> {

    /**
     * The mean time of a task, with the waking of its thread. If tasks took none, commands would arrive exactly when a
     * sync begins, wherever the round trip is a multiple of its time.
     */
    private static final long TASK_NANOS = 50_000;

    private static final Duration SETTLING = Duration.ofSeconds(2);
    private static final long START_NANOS_MAX = 100_000_000;
    private static final int HAND_OVERS_MAX = 30;

    /** How long requests may still wait after the last one was due. */
    private static final Duration DRAIN_MAX = Duration.ofSeconds(20);

    private static final long READ_EVERY_NANOS = 1_000_000;

    /** A run ends early at these amounts: a fast network would allow millions. */
    private static final long COMMANDS_MAX = 300_000;

    private static final long COMMAND_BYTES_MAX = 128 << 20;

    private final Course course;
    private final Entrant entrant;
    private final Fleet fleet;
    private final List<Runner> runners = new ArrayList<>();
    private final Finish finish = new Finish();
    private boolean isMeasuring;

    private Race(Course course, Entrant entrant, long seed) {
        this.course = course;
        this.entrant = entrant;
        this.fleet =
                new Fleet(SimOptions.DEFAULT.withFaults(Set.of()).withNodes(course.nodes(), course.nodes()), seed, 0);
    }

    /** Runs a scenario several times, with the seeds from 1 on. */
    public static <M> Finish run(Course course, Contender<M> contender, int times) {
        Finish sum = new Finish();
        for (long seed = 1; seed <= times; seed++) {
            sum.add(runOnce(course, Entrant.of(contender), seed));
        }
        return sum;
    }

    /**
     * Runs a scenario with one seed. Internal.
     *
     * @throws IllegalStateException if node 1 does not come to lead, or a node throws
     * @hidden
     */
    public static Finish runOnce(Course course, Entrant entrant, long seed) {
        return new Race<>(course, entrant, seed).run();
    }

    private Finish run() {
        for (int node = 1; node <= course.nodes(); node++) {
            runners.add(new Runner(this, node, members(node)));
        }
        long bytesPerSecond = course.links().bytesPerSecond();
        fleet.startOnLinks(
                runners, course.roundTripNanos(), bytesPerSecond == 0 ? Long.MAX_VALUE : bytesPerSecond, TASK_NANOS);
        // Real nodes do not tick in step.
        SimRandom starts = fleet.random("starts");
        runners.forEach(runner -> fleet.after(starts.between(0, START_NANOS_MAX), runner::start));
        letFirstLead();
        isMeasuring = true;
        for (Happening happening : course.happenings()) {
            fleet.after(happening.at().toNanos(), () -> happen(happening));
        }
        Callers writers = startWriters(course.readsAt() == 0 ? finish : new Finish());
        Callers measured = course.readsAt() == 0 ? writers : startReaders();
        fleet.runUntil(measured::isFinished, course.length().plus(DRAIN_MAX));
        requireUnbroken();
        measured.end();
        return finish;
    }

    /** The members that a node knows when it starts for the first time. */
    private Membership members(int node) {
        List<Member> members = voters(1, course.voters());
        if (node > course.voters()) {
            members.add(new Member(NodeId.of(node), "race:" + node, "", Member.Role.LEARNER));
        }
        return Membership.initial(members);
    }

    private static List<Member> voters(int first, int last) {
        List<Member> voters = new ArrayList<>();
        for (int i = first; i <= last; i++) {
            voters.add(Member.voter(NodeId.of(i), "race:" + i));
        }
        return voters;
    }

    /** Returns once node 1 has led for a while. */
    private void letFirstLead() {
        for (int attempt = 0; attempt < HAND_OVERS_MAX; attempt++) {
            boolean hasLed = isLedByFirst();
            if (!hasLed) {
                leadingEngine().ifPresent(engine -> engine.transferLeadership(NodeId.of(1)));
            }
            fleet.runUntil(() -> false, SETTLING);
            requireUnbroken();
            if (hasLed && isLedByFirst()) {
                return;
            }
        }
        throw new IllegalStateException(entrant.name() + ": node 1 does not lead");
    }

    private boolean isLedByFirst() {
        return leader().filter(runner -> runner.index() == 0).isPresent();
    }

    private void requireUnbroken() {
        if (fleet.isBroken()) {
            throw new IllegalStateException(
                    entrant.name() + ": " + fleet.report().failure().orElseThrow());
        }
    }

    /** Of the nodes that believe that they lead, the one of the highest epoch. */
    private Optional<Runner> leader() {
        Runner leader = null;
        long epoch = -1;
        for (Runner runner : runners) {
            ConsensusEngine engine = runner.engine();
            if (engine != null && engine.status().leading() && engine.status().epoch() > epoch) {
                leader = runner;
                epoch = engine.status().epoch();
            }
        }
        return Optional.ofNullable(leader);
    }

    private Optional<ConsensusEngine> leadingEngine() {
        return leader().map(Runner::engine);
    }

    private Callers startWriters(Finish results) {
        Course.Load load = course.load();
        Bytes command = Bytes.wrap(new byte[load.commandBytes()]);
        Callers writers = new Callers(
                fleet,
                results,
                this::leadingEngine,
                engine -> engine.propose(command).thenApply(ProposalResult.Decided.class::isInstance));
        long length = course.length().toNanos();
        long countMax = Math.min(COMMANDS_MAX, COMMAND_BYTES_MAX / Math.max(1, command.size()));
        if (load.outstanding() > 0) {
            writers.startClosedLoop(load.outstanding(), length, countMax);
        } else {
            // The events of the course must not come after its last command.
            writers.startOpenLoop(
                    course.commandEvery().toNanos(), length, course.happenings().isEmpty() ? countMax : Long.MAX_VALUE);
        }
        return writers;
    }

    private Callers startReaders() {
        Callers readers = new Callers(
                fleet,
                finish,
                () -> Optional.ofNullable(runner(course.readsAt()).engine()),
                engine -> engine.read(entrant.reads()).thenApply(ReadResult.Ready.class::isInstance));
        readers.startOpenLoop(READ_EVERY_NANOS, course.length().toNanos(), Long.MAX_VALUE);
        return readers;
    }

    private void happen(Happening happening) {
        Optional<Runner> meant = happening.node() == 0 ? leader() : Optional.of(runner(happening.node()));
        meant.ifPresent(runner -> {
            switch (happening.what()) {
                case DIES -> runner.die();
                case FALLS_SILENT -> runner.fallSilent();
                case STARTS -> runner.start();
                case REPLACES -> replaceVoters(runner);
            }
        });
    }

    private void replaceVoters(Runner runner) {
        ConsensusEngine engine = runner.engine();
        if (engine != null) {
            long begin = fleet.now();
            engine.changeMembership(new MembershipChange(
                            engine.status().membership().version(), voters(course.voters() + 1, course.nodes())))
                    .thenRun(() -> finish.replaced(fleet.now() - begin));
        }
    }

    // ---- called by Runner ----

    Course course() {
        return course;
    }

    Entrant entrant() {
        return entrant;
    }

    Fleet fleet() {
        return fleet;
    }

    Runner runner(int number) {
        return runners.get(number - 1);
    }

    void onSent(int bytes) {
        if (isMeasuring) {
            finish.sent(bytes);
        }
    }
}
