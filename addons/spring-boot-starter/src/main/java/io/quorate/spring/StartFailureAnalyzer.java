package io.quorate.spring;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Reports why a replica did not start, in place of a stack trace. */
final class StartFailureAnalyzer extends AbstractFailureAnalyzer<ConsensusException> {

    @Override
    protected FailureAnalysis analyze(Throwable failure, ConsensusException cause) {
        String action = cause.error() instanceof ConsensusError.Invalid
                ? "Correct the application's properties or beans."
                : "Check the directory, the addresses, and the other replicas.";
        return new FailureAnalysis("Quorate failed: " + cause.getMessage(), action, cause);
    }
}
