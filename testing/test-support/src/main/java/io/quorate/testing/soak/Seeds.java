package io.quorate.testing.soak;

/**
 * The seeds of a {@link Seeded} test. They are those that the test names, unless the property {@code quorate.seed}
 * names another.
 */
public final class Seeds {

    static final String SEED = "quorate.seed";

    /** As the value of {@link #SEED}, this runs no world. */
    static final String NONE = "none";

    /** Checks the world of a seed, and throws if it breaks a rule. */
    @FunctionalInterface
    public interface World<E extends Exception> {
        void check(long seed) throws E;
    }

    /** Ends a test as passed. */
    static final class Done extends RuntimeException {

        private static final long serialVersionUID = 1;
    }

    /** Empty for the test's own seeds. */
    private final String chosen;

    private boolean isUsed;

    Seeds(String chosen) {
        this.chosen = chosen;
    }

    /** As {@link #each(long, int, World)}, from the seed 1 on. */
    public <E extends Exception> void each(int count, World<E> world) throws E {
        each(1, count, world);
    }

    /**
     * Checks the worlds of a range of seeds. With a chosen seed, it checks only that world, and the test ends here:
     * what it demands of all worlds together need not hold for one.
     */
    public <E extends Exception> void each(long first, int count, World<E> world) throws E {
        if (isUsed) {
            throw new IllegalStateException(
                    "the soak reaches only a test's first worlds; give these a test of their own");
        }
        if (count < 1) {
            throw new IllegalArgumentException("a check of " + count + " worlds proves nothing");
        }
        isUsed = true;
        if (chosen.isEmpty()) {
            for (long seed = first; seed < first + count; seed++) {
                world.check(seed);
            }
            return;
        }
        if (!chosen.equals(NONE)) {
            world.check(Long.parseLong(chosen));
        }
        throw new Done();
    }

    boolean isUsed() {
        return isUsed;
    }
}
