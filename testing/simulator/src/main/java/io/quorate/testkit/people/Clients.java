package io.quorate.testkit.people;

import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.testkit.sim.Metric;
import io.quorate.testkit.sim.SimRandom;

/** Writes at every node that believes it leads, reads at any node, and checks the answers. */
final class Clients {

    private static final long MEAN_INTERVAL_NANOS = 80_000_000;

    private final PeopleWorld world;
    private final SimRandom random;
    private long commands;

    Clients(PeopleWorld world) {
        this.world = world;
        this.random = world.fleet().random("clients");
    }

    void start() {
        for (Site site : world.sites()) {
            site.leaders().forEach(this::write);
            Lists.any(site.nodes(), random).running().ifPresent(this::read);
        }
        world.fleet().after(random.exponential(MEAN_INTERVAL_NANOS), this::start);
    }

    private void write(NodeReplica at) {
        long command = ++commands;
        int floor = at.lineage().acknowledged();
        long epoch = at.engine().status().epoch();
        at.lineage().onProposed(command);
        at.onAskedAsLeader();
        at.run(() -> at.engine()
                .propose(at.tally().encodeCommand(command))
                .thenAccept(result -> onWritten(at, floor, epoch, result)));
    }

    private void onWritten(NodeReplica at, int floor, long epoch, ProposalResult result) {
        if (result instanceof ProposalResult.Decided decided && !at.isDead()) {
            int count = at.tally().decodeResult(decided.result()).intValue();
            world.fleet().count(Metric.OPS_DECIDED);
            at.lineage().onWrittenIn(epoch);
            onAnswer(at, floor + 1, count);
        }
    }

    private void read(NodeReplica at) {
        int floor = at.lineage().acknowledged();
        if (!at.isPaused()) {
            at.run(() -> at.engine().read(ReadMode.LINEARIZABLE).thenAccept(result -> onRead(at, floor, result)));
        }
    }

    private void onRead(NodeReplica at, int floor, ReadResult result) {
        if (result instanceof ReadResult.Ready && !at.isDead()) {
            world.fleet().count(Metric.READS_SERVED);
            onAnswer(at, floor, at.tally().count());
        }
    }

    private static void onAnswer(NodeReplica at, int floor, int count) {
        if (count < floor) {
            at.fail("has lost an acknowledged write: it has " + count + " of " + floor);
        }
        at.lineage().onAcknowledged(count);
    }
}
