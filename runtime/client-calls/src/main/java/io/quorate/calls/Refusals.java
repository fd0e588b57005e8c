package io.quorate.calls;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides when a call or a stream that is {@linkplain Failure#isTurnedAway turned away} gives up. One endpoint that
 * refuses the credentials may belong to another cluster. So they count as wrong only once most endpoints have refused
 * them, and the others have not answered. Not thread-safe.
 */
public final class Refusals {

    private final Routes<?> routes;
    private final Set<String> refusing = new HashSet<>();
    private final Set<String> silent = new HashSet<>();

    public Refusals(Routes<?> routes) {
        this.routes = routes;
    }

    /** Records the failure of an attempt, and makes it retryable if another endpoint may serve. */
    public Failure judge(String endpoint, Failure failure) {
        if (!failure.isAnswer()) {
            silent.add(endpoint);
            return failure;
        }
        silent.remove(endpoint);
        if (!failure.isTurnedAway() || failure.isRetryable() || !routes.followsLeader()) {
            refusing.remove(endpoint);
            return failure;
        }
        refusing.add(endpoint);
        List<String> listed = routes.endpoints();
        List<String> others =
                listed.stream().filter(at -> !refusing.contains(at)).toList();
        if (others.isEmpty()) {
            return failure;
        }
        boolean isFinal = 2 * others.size() < listed.size() && silent.containsAll(others);
        Failure named = failure.kind() == Failure.Kind.UNKNOWN_CALLER
                ? failure.withMessage(endpoint + ": " + failure.message())
                : failure;
        return isFinal ? named : named.retryable();
    }

    /** Forgets all failures, after a reply. */
    public void clear() {
        refusing.clear();
        silent.clear();
    }
}
