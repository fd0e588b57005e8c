package io.quorate.testkit.people;

import io.quorate.testkit.sim.SimRandom;

/**
 * Harms a rejoin as it enters a step: it crashes the node, or changes the leader. Random faults alone would rarely hit
 * the short steps.
 */
final class Saboteur {

    private static final int EFFECTS_MAX_LOG2 = 5;

    private final PeopleWorld world;
    private final SimRandom random;
    private final double chance;

    Saboteur(PeopleWorld world) {
        this.world = world;
        this.random = world.fleet().random("saboteur");
        this.chance = random.between(0.0, 0.4);
    }

    void onStep(RejoinStep step, Node node, NodeProcess process) {
        if (world.fleet().haveFaultsStopped() || !random.chance(chance)) {
            return;
        }
        if (random.chance(0.5)) {
            process.dieSoon(1 + random.below(1 << random.below(EFFECTS_MAX_LOG2 + 1)));
            return;
        }
        for (NodeReplica leader : node.site().leaders()) {
            world.count("changes of leader at " + step);
            world.fleet().after(0, () -> depose(leader));
        }
    }

    /** A leader that hands over still serves its snapshot, and one that crashes does not. */
    private void depose(NodeReplica leader) {
        if (leader.isDead()) {
            return;
        }
        if (random.chance(0.5)) {
            leader.node().endProcess();
        } else {
            leader.run(() -> leader.engine().handOver());
        }
    }
}
