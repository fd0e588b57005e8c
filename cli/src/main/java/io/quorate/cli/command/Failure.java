package io.quorate.cli.command;

import io.quorate.admin.json.Json;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.protocol.KvFailure;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The reason why a command failed.
 *
 * @param exit the exit code
 * @param code the error code in the JSON output
 * @param message the problem, and how to fix it
 * @param unanswered whether no node has answered at all
 */
public record Failure(int exit, String code, String message, boolean unanswered) {

    /** Errors after which a retry, perhaps at another node, may succeed. */
    private static final Set<String> TRANSIENT = Set.of(
            KvErrorCode.NOT_LEADER,
            KvErrorCode.NO_QUORUM,
            KvErrorCode.OVERLOADED,
            KvErrorCode.TIMEOUT,
            KvErrorCode.UNAVAILABLE,
            KvErrorCode.DEADLINE_EXCEEDED);

    /** The network library's diagnostics in a message. They are hidden unless --verbose is set. */
    private static final Pattern NETWORK_DETAIL =
            Pattern.compile("(?<=" + KvFailure.NO_ANSWER + ") \\(.*\\)", Pattern.DOTALL);

    /** Classifies an exception by its type and error code. */
    public static Failure of(Throwable thrown) {
        Throwable cause = FutureFailure.of(thrown);
        String message = NETWORK_DETAIL.matcher(CommandRunner.message(cause)).replaceAll("");
        if (cause instanceof UsageException || isInvalid(cause)) {
            return usage(message);
        }
        if (cause instanceof OutcomeUnknownException) {
            return new Failure(ExitCode.UNKNOWN, KvErrorCode.OUTCOME_UNKNOWN, message, false);
        }
        if (cause instanceof KvClientException error) {
            int exit = TRANSIENT.contains(error.code()) ? ExitCode.UNANSWERED : ExitCode.FAILED;
            return new Failure(exit, error.code(), message, error.isUnanswered());
        }
        return new Failure(ExitCode.FAILED, "FAILED", message, false);
    }

    static Failure usage(String message) {
        return new Failure(ExitCode.USAGE, KvErrorCode.INVALID + "USAGE", message, false);
    }

    private static boolean isInvalid(Throwable cause) {
        return cause instanceof ConsensusException consensus && consensus.error() instanceof ConsensusError.Invalid;
    }

    /** The exception for a command that has called every node without an answer. */
    public static KvClientException nobodyAnswers() {
        return new KvClientException(KvErrorCode.UNAVAILABLE, "no node answered", true);
    }

    /** Why a call to one node failed. If the node did not answer, this probes its port. */
    public String reason(KvClientConfig config, String endpoint) {
        return unanswered ? new ConnectionDiagnosis(config.onlyAt(endpoint)).reason() : message;
    }

    Failure withMessage(String other) {
        return new Failure(exit, code, other, unanswered);
    }

    /** The {@code error} object of the JSON output. */
    public Json json() {
        return new Json().put("code", code).put("message", message);
    }
}
