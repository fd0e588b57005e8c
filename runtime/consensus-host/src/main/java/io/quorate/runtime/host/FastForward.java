package io.quorate.runtime.host;

import io.quorate.runtime.Input;
import io.quorate.runtime.ProtocolCore;
import io.quorate.runtime.host.loop.EffectBatch;
import io.quorate.runtime.host.loop.Loop;
import io.quorate.runtime.host.request.OpenRequests;

/**
 * Delivers ticks to a core at once, without waiting for their time to pass, so that its election timeout expires
 * sooner. Used on the loop lane.
 *
 * <p>A leader's lease relies on its followers' election timeouts. So a core that may have promised not to support
 * another leader must get no more ticks than have really passed since its last message.
 *
 * @param <M> the core's messages
 */
final class FastForward<M> {
    /** Longer than any election timeout. */
    static final int TICKS_MAX = 1 << 14;

    private final ProtocolCore<M> core;
    private final EffectBatch<M> effects;
    private final OpenRequests<M> requests;
    private final Loop<M> loop;
    private boolean hasReceivedMessage;
    private boolean isCampaignRequested;

    FastForward(ProtocolCore<M> core, EffectBatch<M> effects, OpenRequests<M> requests, Loop<M> loop) {
        this.core = core;
        this.effects = effects;
        this.requests = requests;
        this.loop = loop;
    }

    void onMessage() {
        hasReceivedMessage = true;
    }

    void requestCampaign() {
        isCampaignRequested = true;
    }

    /**
     * Whether an immediate election was requested and may still start. It may start only while the core has received no
     * message: a core that has heard from a leader may have promised not to help elect another one during that leader's
     * lease.
     */
    boolean isCampaignRequested() {
        return isCampaignRequested && !hasReceivedMessage;
    }

    /** Starts the election that {@link #requestCampaign} has requested. */
    void campaign() {
        isCampaignRequested = false;
        toElection(TICKS_MAX);
    }

    /** Delivers ticks until the core starts an election, but at most {@code ticksMax}. */
    void toElection(long ticksMax) {
        int sent = effects.outgoing.size();
        for (long left = Math.min(ticksMax, TICKS_MAX);
                left > 0 && effects.outgoing.size() == sent && !core.status().leading();
                left--) {
            requests.ticked();
            loop.step(new Input.Tick<>());
        }
    }
}
