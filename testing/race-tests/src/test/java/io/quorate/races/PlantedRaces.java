package io.quorate.races;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Checkout;
import io.quorate.testing.mutant.MutantClassLoader;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.ReflectionSupport;

/** Runs a {@link RaceTest} once as it is, and once with each of its planted races. */
final class PlantedRaces implements TestTemplateInvocationContextProvider {

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        Agent.install();
        Planted[] races =
                context.getRequiredTestMethod().getAnnotation(RaceTest.class).value();
        assertThat(races).as("planted races").isNotEmpty();
        return Stream.concat(
                Stream.of(new TestTemplateInvocationContext() {}),
                Arrays.stream(races).map(WithRace::new));
    }

    private record WithRace(Planted race) implements TestTemplateInvocationContext, InvocationInterceptor {

        @Override
        public String getDisplayName(int index) {
            return "finds in " + race.in().getSimpleName() + ": " + race.right() + " -> " + race.wrong();
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
                throws IOException, ReflectiveOperationException {
            invocation.skip();
            ClassLoader mutant =
                    MutantClassLoader.of(sourceOf(race.in()), race.right(), race.wrong(), Agent::isUnderTest);
            Agent.forgetSourceOf(race.in());
            try {
                Class<?> test = mutant.loadClass(call.getTargetClass().getName());
                ReflectionSupport.invokeMethod(
                        test.getDeclaredMethod(call.getExecutable().getName()), ReflectionSupport.newInstance(test));
            } catch (RaceFound found) {
                System.out.println(race.in().getSimpleName() + ", " + found.getMessage());
                return;
            } finally {
                Agent.forgetSourceOf(race.in());
            }
            throw new AssertionError("no schedule " + getDisplayName(0));
        }
    }

    private static Path sourceOf(Class<?> type) {
        return Checkout.source(Path.of(type.getNestHost().getName().replace('.', '/') + ".java"));
    }
}
