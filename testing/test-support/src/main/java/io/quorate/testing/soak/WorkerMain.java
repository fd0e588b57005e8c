package io.quorate.testing.soak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The program of a {@link Worker}. It answers each line of its input with one line. */
final class WorkerMain {

    static final String LIST = "list";
    static final String RUN = "run";

    private final Launcher launcher = LauncherFactory.create();

    private WorkerMain() {}

    public static void main(String[] args) throws IOException {
        PrintStream answers = System.out;
        System.setOut(System.err);
        WorkerMain worker = new WorkerMain();
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            List<String> request = Fields.split(line);
            List<String> answer = request.get(0).equals(LIST)
                    ? worker.list(request.get(1))
                    : worker.run(request.get(1), request.get(2), request.get(3)).fields();
            answers.println(Fields.join(answer));
            answers.flush();
        }
        System.exit(0);
    }

    /** JUnit knows the cases of a test only once it runs, so the seeded tests run without seeds. */
    private List<String> list(String module) {
        List<String> kinds = new ArrayList<>();
        TestPlan targets = launcher.discover(tagged(Soak.FUZZ_TAG).build());
        targets.getRoots().stream()
                .flatMap(root -> targets.getDescendants(root).stream())
                .filter(TestIdentifier::isTest)
                .forEach(
                        test -> kinds.add(Fields.join(kindOf(module, test, true).fields())));
        Run run = new Run();
        launcher.execute(
                tagged(Seeded.TAG)
                        .configurationParameter(Seeds.SEED, Seeds.NONE)
                        .build(),
                run);
        if (!run.failure.isEmpty()) {
            throw new IllegalStateException("a test fails before its worlds: " + run.failure);
        }
        run.tests.forEach(
                test -> kinds.add(Fields.join(kindOf(module, test, false).fields())));
        return kinds;
    }

    private static LauncherDiscoveryRequestBuilder tagged(String tag) {
        return request(selectClasspathRoots(Set.of(Path.of("target/test-classes"))))
                .filters(ClassNameFilter.includeClassNamePatterns(".*Test"), TagFilter.includeTags(tag));
    }

    private static LauncherDiscoveryRequestBuilder request(List<? extends DiscoverySelector> selectors) {
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(selectors)
                .filters(EngineFilter.includeEngines("junit-jupiter"));
    }

    private static Kind kindOf(String module, TestIdentifier test, boolean isFuzzTarget) {
        MethodSource source = (MethodSource) test.getSource().orElseThrow();
        return new Kind(
                module,
                test.getUniqueId(),
                source.getJavaClass().getSimpleName() + "#" + source.getMethodName(),
                Kind.caseOf(test.getUniqueId()).isPresent() ? test.getDisplayName() : "",
                isFuzzTarget);
    }

    private Outcome run(String id, String seed, String seconds) {
        System.setProperty(Soak.FUZZ_SECONDS, seconds);
        Run run = new Run();
        launcher.execute(
                request(List.of(selectUniqueId(id)))
                        .configurationParameter(Seeds.SEED, seed)
                        .build(),
                run);
        return run.tests.isEmpty() && run.failure.isEmpty()
                ? Outcome.failed("the test has not run")
                : new Outcome(run.tried, run.failure, run.findings);
    }

    /** Listens to one run of JUnit. */
    private static final class Run implements TestExecutionListener {

        final List<TestIdentifier> tests = new ArrayList<>();
        final List<String> findings = new ArrayList<>();
        String failure = "";
        long tried = 1;

        @Override
        public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
            Map<String, String> values = entry.getKeyValuePairs();
            if (values.containsKey(Soak.FUZZ_TRIED)) {
                tried = Long.parseLong(values.get(Soak.FUZZ_TRIED));
            }
            if (values.containsKey(Soak.FUZZ_FINDING)) {
                findings.add(values.get(Soak.FUZZ_FINDING));
            }
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                StringWriter trace = new StringWriter();
                result.getThrowable().orElseThrow().printStackTrace(new PrintWriter(trace));
                failure += trace.toString();
            } else if (test.isTest() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) {
                tests.add(test);
            }
        }
    }
}
