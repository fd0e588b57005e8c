package io.quorate.runtime.repair;

import io.quorate.api.ConsensusEngine;
import io.quorate.runtime.storage.RepairableStorage;
import java.time.Duration;

/**
 * The former name of {@link Scrubber}.
 *
 * @deprecated use {@link Scrubber}
 */
@Deprecated
public final class Upkeep implements AutoCloseable {

    /** The former name of {@link Scrubber.Owner}: callbacks to the node that runs the scrub. */
    public interface Owner extends Scrubber.Owner {}

    /** The former name of {@link Scrubber.Pace}: how fast the scrub runs. */
    public record Pace(Duration tick, double share) {}

    private final Scrubber scrubber;

    public Upkeep(
            RepairableStorage storage,
            ConsensusEngine engine,
            RepairLink link,
            Pace pace,
            Owner owner) {
        this(new Scrubber(storage, engine, link, new Scrubber.Pace(pace.tick, pace.share), owner));
    }

    Upkeep(Scrubber scrubber) {
        this.scrubber = scrubber;
    }

    public void start() {
        scrubber.start();
    }

    public long scrubbedBytes() {
        return scrubber.scrubbedBytes();
    }

    @Override
    public void close() {
        scrubber.close();
    }
}
