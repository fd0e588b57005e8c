package io.quorate.runtime.caller;

import io.quorate.api.EncodedResult;
import io.quorate.runtime.host.AnswerRoom;
import io.quorate.support.observe.ObservedCall;
import io.quorate.support.session.CallerFailure;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The remote caller of one query.
 *
 * @param departure completes once the caller no longer waits. A query that has not begun by then fails without running,
 *     when its turn comes. Until then it counts against the callers' limits, so that cancelling does not let a caller
 *     queue more
 * @param keeper gets the answer as soon as it exists, before it waits anywhere. It returns what is kept of the answer,
 *     or throws if there is no room
 * @param observed null unless the call is traced
 */
public record Asker(
        CompletableFuture<?> departure,
        UnaryOperator<EncodedResult> keeper,
        @Nullable ObservedCall observed) {

    /** A caller that waits for any answer. */
    public static Asker patient() {
        return new Asker(new CompletableFuture<>(), answer -> answer, null);
    }

    public Asker observedAs(@Nullable ObservedCall call) {
        return call == null ? this : new Asker(departure, keeper, call);
    }

    EncodedResult run(Supplier<EncodedResult> query, AnswerRoom answers) {
        if (departure.isDone()) {
            throw CallerFailure.refused(CallerFailure.Code.UNAVAILABLE, "the caller has cancelled the query");
        }
        EncodedResult answer = (observed == null ? query : observed.traced(query)).get();
        answers.onAnswer(answer.body().size());
        return keeper.apply(answer);
    }
}
