package io.quorate.testkit.sim;

/**
 * The state that the simulator replicates: registers, and a digest of all commands with their positions.
 *
 * @param position the last applied position
 * @param digest equal on all replicas that applied the same commands
 * @param registers the registers that clients read and write
 * @param application the state of the application, if the world runs one
 */
record MachineState(long position, long digest, Registers registers, ApplicationCheck.Image application) {

    static final MachineState EMPTY = new MachineState(0, 0);

    MachineState(long position, long digest) {
        this(position, digest, Registers.EMPTY, ApplicationCheck.Image.NONE);
    }

    MachineState after(long newPosition, long commandDigest, int operation) {
        return new MachineState(
                newPosition, after(digest, newPosition, commandDigest), registers.after(operation), application);
    }

    MachineState with(ApplicationCheck.Image image) {
        return new MachineState(position, digest, registers, image);
    }

    static long after(long digest, long position, long commandDigest) {
        return SimRandom.mix(digest * 31 + SimRandom.mix(position) + commandDigest);
    }
}
