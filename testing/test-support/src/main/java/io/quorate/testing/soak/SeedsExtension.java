package io.quorate.testing.soak;

import static org.junit.jupiter.api.extension.ConditionEvaluationResult.disabled;
import static org.junit.jupiter.api.extension.ConditionEvaluationResult.enabled;

import java.util.Optional;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Gives a test its {@link Seeds}. The property {@code quorate.case} leaves out all cases of a parameterized test but
 * the one with that number.
 */
final class SeedsExtension
        implements ExecutionCondition, ParameterResolver, TestExecutionExceptionHandler, AfterTestExecutionCallback {

    static final String CASE = "quorate.case";

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        Optional<String> wanted = context.getConfigurationParameter(CASE);
        Optional<String> own = Kind.caseOf(context.getUniqueId());
        return wanted.isEmpty() || own.isEmpty() || wanted.equals(own)
                ? enabled("no other case is chosen")
                : disabled("another case is chosen");
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Seeds.class;
    }

    @Override
    public Seeds resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return seedsOf(context);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        if (!(thrown instanceof Seeds.Done)) {
            throw thrown;
        }
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        if (context.getExecutionException().isEmpty() && !seedsOf(context).isUsed()) {
            throw new AssertionError("the test is @Seeded, but has not used its Seeds");
        }
    }

    private static Seeds seedsOf(ExtensionContext context) {
        return context.getStore(ExtensionContext.Namespace.create(context.getUniqueId()))
                .computeIfAbsent(
                        Seeds.class,
                        key -> new Seeds(
                                context.getConfigurationParameter(Seeds.SEED).orElse("")),
                        Seeds.class);
    }
}
