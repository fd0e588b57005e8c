package io.quorate.kv.resp.program;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.api.Bytes;
import io.quorate.fuzz.FuzzTarget;
import io.quorate.kv.KvException;
import io.quorate.kv.program.ChargedRun;
import io.quorate.kv.program.HugeLengths;
import io.quorate.kv.resp.command.CommandSamples;
import io.quorate.kv.resp.command.Words;
import io.quorate.kv.resp.program.wire.InlineRequest;
import io.quorate.kv.resp.program.wire.ProtocolException;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.testkit.kv.ProgramDriver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Redis commands as the program applies them, to a state with keys of each type. An input that begins like a
 * {@link Unit} is the argument of a call. Any other has lines with inline requests and {@link Words}, or one of these:
 *
 * <ul>
 *   <li>{@code multi} and {@code exec} enclose a transaction.
 *   <li>{@code hello} switches between RESP2 and RESP3, and {@code select} between two databases.
 *   <li>{@code query} runs the last unit again as a query.
 *   <li>{@code sleep} lets two seconds pass.
 *   <li>{@code v1} to {@code v3}, as the first line, repeat the input with that version.
 * </ul>
 */
class RespProgramFuzzTest extends FuzzTarget {

    /** After this much work, the rest of an input is skipped. */
    private static final long STEPS_OF_INPUT = 3 * RespReplica.STEPS_MAX;

    private static final int QUERIES_MAX = 8;

    private static final List<ProgramDriver.Backup> STATES = IntStream.rangeClosed(1, RespReplica.newestVersion())
            .mapToObj(version -> RespReplica.stateAfter(version, RespSeeds.state()))
            .toList();

    @Override
    protected List<byte[]> seeds() {
        return Stream.concat(
                        RespSeeds.scripts().map(lines -> lines.getBytes(ISO_8859_1)), RespSeeds.encodedUnits().stream())
                .toList();
    }

    @Override
    protected List<String> dictionary() {
        List<String> words = new ArrayList<>(CommandSamples.keywords());
        Stream.of("multi", "exec", "hello", "select", "query", "sleep", "v1", "v2", "v3")
                .forEach(line -> words.add(line + "\n"));
        return words;
    }

    @Override
    protected int inputBytesMax() {
        return 1024;
    }

    /** {@link ChargedRun} has the tighter cap. */
    @Override
    protected long allocatedBytesMax() {
        return 4L << 30;
    }

    @Override
    protected Duration timeMax() {
        return Duration.ofSeconds(15);
    }

    @Test
    void hugeLengthsInUnitsAreRefusedWithoutAllocation() {
        HugeLengths.check(RespSeeds.encodedUnits(), List.of("10000000", "7fffffff", "ffffffff"), units -> {
            try {
                RespReplica.VERSIONS.get(0).count(units);
            } catch (KvException refused) {
                // A clean refusal.
            }
        });
    }

    @Override
    protected boolean parse(byte[] input) {
        int newest = RespReplica.newestVersion();
        if (input.length > 0 && (input[0] == 2 || input[0] == 3)) {
            return ChargedRun.twice(any -> {
                        RespReplica replica = replicaOf(newest);
                        return replica.finish(replica.callEncoded(Bytes.wrap(input)));
                    })
                    .hasResult();
        }
        List<Request> lines = linesOf(new String(input, ISO_8859_1));
        if (lines.isEmpty()) {
            return false;
        }
        List<Client> clients = List.of(new Client(newest), new Client(newest));
        ChargedRun run = ChargedRun.twice(replica -> clients.get(replica).run(lines));
        int version = List.of("v1", "v2", "v3").indexOf(lines.get(0).text(0)) + 1;
        // The released versions have a fixed limit of work, which takes seconds to reach.
        if (version > 0 && clients.get(0).hasStayedWithinLimits()) {
            ChargedRun.twice(any -> new Client(version).run(lines));
        }
        return run.hasResult();
    }

    private static List<Request> linesOf(String text) {
        List<Request> lines = new ArrayList<>();
        for (String line : text.split("\n", -1)) {
            try {
                lines.add(InlineRequest.parse(Words.expand(line)));
            } catch (ProtocolException unbalancedQuotes) {
                // The line is left out.
            }
        }
        lines.removeIf(line -> line.size() == 0);
        return lines;
    }

    private static RespReplica replicaOf(int version) {
        return new RespReplica(version, STATES.get(version - 1));
    }

    /** Turns lines into units. */
    private static final class Client {

        private final RespReplica replica;
        private final List<Unit.Step> queued = new ArrayList<>();
        private Unit last = new Unit(false, List.of(), List.of());
        private boolean isInTransaction;
        private boolean resp3;
        private int database;
        private int queries;
        private long queriedSteps;
        private boolean hasResult;

        Client(int version) {
            this.replica = replicaOf(version);
        }

        ChargedRun run(List<Request> lines) {
            lines.stream().takeWhile(any -> hasStepsLeft()).forEach(this::follow);
            return replica.finish(hasResult);
        }

        /** Leaves out queries, whose work may differ between replicas. */
        private boolean hasStepsLeft() {
            return replica.steps() - queriedSteps < STEPS_OF_INPUT;
        }

        boolean hasStayedWithinLimits() {
            return hasStepsLeft() && !replica.hasRefused();
        }

        private void follow(Request line) {
            switch (line.size() == 1 ? line.text(0) : "") {
                case "multi" -> isInTransaction = true;
                case "exec" -> send();
                case "hello" -> resp3 = !resp3;
                case "select" -> database = 1 - database;
                case "sleep" -> replica.pass(2_000);
                case "query" -> query();
                default -> add(line);
            }
        }

        private void add(Request request) {
            queued.add(new Unit.Step(database, request));
            if (!isInTransaction) {
                send();
            }
        }

        private void send() {
            if (!queued.isEmpty()) {
                last = new Unit(resp3, List.of(), List.copyOf(queued));
                hasResult |= !replica.call(last).isEmpty();
            }
            queued.clear();
            isInTransaction = false;
        }

        private void query() {
            if (++queries <= QUERIES_MAX) {
                long before = replica.steps();
                replica.query(last);
                queriedSteps += replica.steps() - before;
            }
        }
    }
}
