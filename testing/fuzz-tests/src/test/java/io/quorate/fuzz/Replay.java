package io.quorate.fuzz;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Gives inputs to a target on a thread of its own, so that an endless loop fails the test too. */
final class Replay {

    /** An input is measured twice if it passes a cap, and it may have to load classes. */
    private static final int CAPS_UNTIL_GIVING_UP = 4;

    private final FuzzTarget target;
    private volatile int current;

    Replay(FuzzTarget target) {
        this.target = target;
    }

    /**
     * Returns the inputs that were refused, in Base64.
     *
     * @throws AssertionError at the first input that breaks the rule
     */
    List<String> refusedOf(List<byte[]> inputs) throws InterruptedException {
        FutureTask<List<String>> replay = new FutureTask<>(() -> parseAll(inputs));
        Thread thread = new Thread(replay, "fuzz-replay");
        thread.setDaemon(true);
        thread.start();
        long nanosMax = CAPS_UNTIL_GIVING_UP * target.timeMax().toNanos();
        int watched = -1;
        long since = 0;
        while (true) {
            try {
                return replay.get(100, TimeUnit.MILLISECONDS);
            } catch (ExecutionException failure) {
                throw new AssertionError(failedOn(inputs), failure.getCause());
            } catch (TimeoutException running) {
                long now = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
                if (watched != current) {
                    watched = current;
                    since = now;
                } else if (now - since > nanosMax) {
                    AssertionError endless = new AssertionError("the parser does not end");
                    endless.setStackTrace(thread.getStackTrace());
                    AssertionError failure = new AssertionError(failedOn(inputs), endless);
                    thread.interrupt();
                    throw failure;
                }
            }
        }
    }

    private List<String> parseAll(List<byte[]> inputs) throws Exception {
        List<String> refused = new ArrayList<>();
        for (int i = 0; i < inputs.size(); i++) {
            current = i;
            if (!target.parseWithinCaps(inputs.get(i))) {
                refused.add(inBase64(inputs.get(i)));
            }
        }
        return refused;
    }

    private String failedOn(List<byte[]> inputs) {
        return "failed on the input (Base64) " + inBase64(inputs.get(current));
    }

    private static String inBase64(byte[] input) {
        return Base64.getEncoder().encodeToString(input);
    }
}
