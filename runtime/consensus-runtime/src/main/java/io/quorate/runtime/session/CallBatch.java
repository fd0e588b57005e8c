package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.forward.Run;
import java.util.ArrayList;
import java.util.List;

/** Collects submissions with consecutive sequence numbers, which are sent as one {@link Run}. */
final class CallBatch {

    /**
     * The size limit of a batch. The results of a batch arrive together, so without a limit a small command would wait
     * for many large ones.
     */
    private static final int BYTES_MAX = 256 << 10;

    private final Route.View view;
    private final long session;
    private final long acknowledged;
    private final long first;
    private final List<Submission> submissions = new ArrayList<>();
    private List<TracedCommands.Sent> traced = List.of();
    private long bytes;

    CallBatch(Route.View view, ClientSession session, long first, Submission submission) {
        this.view = view;
        this.session = session.id();
        this.acknowledged = session.acknowledged();
        this.first = first;
        add(submission);
    }

    /** Adds a submission of the same session, if {@code sequence} is the next number and there is room. */
    boolean tryAdd(long sequence, Submission submission) {
        boolean fits = sequence == first + submissions.size()
                && submissions.size() < Run.LENGTH_MAX
                && bytes + submission.command().size() <= BYTES_MAX;
        if (fits) {
            add(submission);
        }
        return fits;
    }

    private void add(Submission submission) {
        long sequence = first + submissions.size();
        Invariant.check(
                sequence > acknowledged && sequence - acknowledged <= SessionCommand.WINDOW_SIZE,
                "command %d is sent outside the window above the acknowledged command %d",
                sequence,
                acknowledged);
        submissions.add(submission);
        traced = TracedCommands.add(traced, sequence, submission.observed());
        bytes += submission.command().size();
    }

    List<TracedCommands.Sent> traced() {
        return traced;
    }

    Run encode(Route route) {
        List<Bytes> calls = new ArrayList<>(submissions.size());
        for (Submission submission : submissions) {
            calls.add(encode(first + calls.size(), submission, route));
        }
        return new Run(session, first, calls);
    }

    private Bytes encode(long sequence, Submission submission, Route route) {
        SessionCommand.Key key = submission.key();
        Bytes call = new SessionCommand.Call(
                        view.timestamp().orElse(0),
                        session,
                        sequence,
                        acknowledged,
                        key == null ? null : key.asSent(view.possibleJumpMillis(), route.keysMax()),
                        submission.command(),
                        true)
                .encode();
        return ContextCommand.Requiring.wrap(submission.requiredVersion(), call);
    }
}
