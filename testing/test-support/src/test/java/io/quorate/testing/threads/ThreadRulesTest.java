package io.quorate.testing.threads;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.sample.Sample;
import io.quorate.testing.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;

class ThreadRulesTest {

    private static final String PROMPT = "timers";
    private static final String BLOCKING = "raft-0-1-background";

    private ThreadRules rules;
    private Object sample;

    @BeforeEach
    void loadTheSampleAsIfItWereTheProduct() throws IOException, ReflectiveOperationException {
        rules = new ThreadRules(ThreadTable.read(Checkout.root().resolve("docs/internals/THREADS.md")));
        Probes.reportTo(rules);
        sample = new Loader().withProbes(Sample.class).getConstructor().newInstance();
    }

    private static final class Loader extends ClassLoader {
        Loader() {
            super(Probes.class.getClassLoader());
        }

        Class<?> withProbes(Class<?> type) throws IOException {
            String name = type.getName().replace('.', '/');
            try (InputStream in = getResourceAsStream(name + ".class")) {
                byte[] code = new ProbeInserter()
                        .transform(this, name, null, new ProtectionDomain(null, null), in.readAllBytes());
                return defineClass(type.getName(), code, 0, code.length);
            }
        }
    }

    private void run(String thread, String method) {
        CompletableFuture.runAsync(
                        () -> ReflectionSupport.invokeMethod(
                                ReflectionSupport.findMethod(sample.getClass(), method)
                                        .orElseThrow(),
                                sample),
                        task -> new Thread(task, thread).start())
                .join();
    }

    @ParameterizedTest
    @ValueSource(strings = {"readsFile", "sleeps", "resolvesName", "awaitsLatch", "awaitsSignal"})
    void aBlockingCallIsAViolationOnlyOnAThreadThatMustNotBlock(String method) {
        run(BLOCKING, method);
        assertThat(rules.takeViolations()).isEmpty();
        run(PROMPT, method);
        assertThat(rules.takeViolations())
                .singleElement()
                .asString()
                .contains("blocks that must not", "Sample." + method);
    }

    @ParameterizedTest
    @CsvSource({
        "takesMonitor,blocksUnderMonitor",
        "takesLock,blocksUnderLock",
        "takesMonitor,takesLockUnderMonitor blocksUnderLock",
        "writesStamped,blocksReadingStamped"
    })
    void aLockOfABlockingHolderIsAViolationAlthoughTheThreadsNeverMeet(String prompt, String blocking) {
        run(PROMPT, prompt);
        assertThat(rules.takeViolations()).isEmpty();
        for (String method : blocking.split(" ", -1)) {
            run(BLOCKING, method);
        }
        assertThat(rules.takeViolations())
                .singleElement()
                .asString()
                .contains("a lock whose holder blocks", "Sample." + prompt);
    }

    @Test
    void releasedAndSharedLocksAndCompletedFuturesAreNoViolations() {
        List.of("takesMonitor", "takesLock", "readsStamped", "joinsCompleted").forEach(method -> run(PROMPT, method));
        List.of("blocksAfterAllLocks", "blocksReadingStamped", "awaitsSignal").forEach(method -> run(BLOCKING, method));
        assertThat(rules.takeViolations()).isEmpty();
    }

    @Test
    void aThreadThatRunsALoopMustNotBlockMeanwhile() {
        CompletableFuture.runAsync(
                        () -> {
                            Probes.entersLoop();
                            Probes.blocks("within");
                            Probes.leavesLoop();
                            Probes.blocks("afterwards");
                        },
                        task -> new Thread(task, BLOCKING).start())
                .join();
        assertThat(rules.takeViolations()).singleElement().asString().contains("calls within");
    }

    @Test
    void aThreadThatRunsOnlyTheProductMustBeInTheTable() throws InterruptedException {
        Thread unknown = new Thread((Runnable) sample, "unknown-7");
        unknown.start();
        unknown.join();
        assertThat(rules.takeViolations()).singleElement().asString().contains("missing from the table", "unknown-7");
    }
}
