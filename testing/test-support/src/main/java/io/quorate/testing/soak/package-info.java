/**
 * The soak that takes a time.
 *
 * <p>A test of simulated worlds is {@code Seeded}, and gets its {@code Seeds} from {@code SeedsExtension}. {@code Soak}
 * finds each {@code Kind} of such worlds and each fuzz target, and divides the time with a {@code Schedule}. A
 * {@code Worker} is the JVM of one module's tests, in which {@code WorkerMain} runs them; the two exchange
 * {@code Fields}. Each {@code Outcome} goes into the {@code Report}.
 */
package io.quorate.testing.soak;
