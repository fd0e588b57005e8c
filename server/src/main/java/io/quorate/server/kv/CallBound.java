package io.quorate.server.kv;

import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOutcome;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Limits what the calls of programs that a leader proposes may add to the state. */
public interface CallBound {

    CallBound NONE = (call, proposal) -> proposal.apply(call);

    /** Gives {@code proposal} the call or a bounded form of it, and again if that had no effect. Must not block. */
    CompletionStage<KvOutcome.Replied> pass(
            KvCommand.Run call, Function<KvCommand.Run, CompletionStage<KvOutcome.Replied>> proposal);
}
