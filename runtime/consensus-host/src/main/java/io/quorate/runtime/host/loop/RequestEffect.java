package io.quorate.runtime.host.loop;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.runtime.Effects;
import org.jspecify.annotations.Nullable;

/**
 * An effect of the core that concerns requests or decided positions. The host executes these effects in the order in
 * which the core emitted them.
 */
public sealed interface RequestEffect {

    /** Calls the handler's method for this kind of effect. */
    void dispatch(Handler handler);

    /** See {@link Effects#decide}. The command is null for {@link Effects#decideInternal}. */
    record Decided(long position, long epoch, @Nullable Bytes command) implements RequestEffect {
        @Override
        public void dispatch(Handler handler) {
            handler.onDecided(position, epoch, command);
        }
    }

    /** See {@link Effects#assign}. */
    record Assigned(long id, long position, long epoch) implements RequestEffect {
        @Override
        public void dispatch(Handler handler) {
            handler.onAssigned(id, position, epoch);
        }
    }

    /** See {@link Effects#abandonProposals}. */
    record Abandoned(ConsensusError why) implements RequestEffect {
        @Override
        public void dispatch(Handler handler) {
            handler.onAbandoned(why);
        }
    }

    /** See {@link Effects#refuse}. */
    record Refused(long id, ConsensusError why) implements RequestEffect {
        @Override
        public void dispatch(Handler handler) {
            handler.onRefused(id, why);
        }
    }

    /** See {@link Effects#giveUp}. */
    record Aborted(long id, ConsensusError why) implements RequestEffect {
        @Override
        public void dispatch(Handler handler) {
            handler.onAborted(id, why);
        }
    }

    /** See {@link Effects#complete}. */
    record Completed(long id) implements RequestEffect {
        @Override
        public void dispatch(Handler handler) {
            handler.onCompleted(id);
        }
    }

    /** See {@link Effects#releaseRead}. */
    record ReadReleased(long id, long position) implements RequestEffect {
        @Override
        public void dispatch(Handler handler) {
            handler.onReadReleased(id, position);
        }
    }

    /** See {@link Effects#releaseLeasedRead}. */
    record LeasedReadReleased(long id, long position, long tick, long nanos) implements RequestEffect {
        @Override
        public void dispatch(Handler handler) {
            handler.onLeasedReadReleased(id, position, tick, nanos);
        }
    }

    /** An installed snapshot put everything up to {@code position} into the state machine. */
    record Jumped(long position) implements RequestEffect {
        @Override
        public void dispatch(Handler handler) {
            handler.onJumped(position);
        }
    }

    /** Handles effects, with one method for each kind, so that a handler that omits a kind does not compile. */
    interface Handler {
        void onDecided(long position, long epoch, @Nullable Bytes command);

        void onAssigned(long id, long position, long epoch);

        void onAbandoned(ConsensusError why);

        void onRefused(long id, ConsensusError why);

        void onAborted(long id, ConsensusError why);

        void onCompleted(long id);

        void onReadReleased(long id, long position);

        void onLeasedReadReleased(long id, long position, long tick, long nanos);

        void onJumped(long position);
    }
}
