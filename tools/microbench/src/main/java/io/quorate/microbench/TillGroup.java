package io.quorate.microbench;

import io.quorate.api.Codec;
import io.quorate.api.Member;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedReplica;
import io.quorate.api.TypedStateMachine;
import io.quorate.microbench.SampleCommand.Line;
import io.quorate.microbench.SampleCommand.Order;
import io.quorate.microbench.SampleCommand.Receipt;
import io.quorate.microbench.SampleCommand.Transfer;
import io.quorate.microbench.SampleCommand.Upload;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** Three replicas of Raft, whose network is in memory, and whose state machine does next to nothing. */
final class TillGroup {

    private static final int OUTSTANDING = 256;
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    record Cost(double millis, double cpuMillis) {}

    private final List<TypedReplica<SampleCommand, Object>> replicas = new ArrayList<>();
    private final TypedReplica<SampleCommand, Object> leader;

    /** @param opened gets what must be closed, the newest first */
    TillGroup(
            String name, Path folder, Deque<AutoCloseable> opened, Codec<SampleCommand> commands, Codec<Object> results)
            throws InterruptedException {
        List<Member> members = Member.voters(name + "-1", name + "-2", name + "-3");
        for (Member member : members) {
            Till till = new Till(commands, results);
            Replica replica = Replica.builder(member.id(), members, folder.resolve(name + member.id()), till)
                    .engine("raft")
                    .transport("inmemory")
                    .limits(SubmitLimits.DEFAULT.withTimeout(PATIENCE))
                    .start();
            opened.push(replica);
            replicas.add(replica.typed(till));
        }
        leader = replicas.get(members.stream()
                .map(Member::id)
                .toList()
                .indexOf(replicas.getFirst().replica().awaitLeader(PATIENCE)));
    }

    List<Replica> replicas() {
        return replicas.stream().map(TypedReplica::replica).toList();
    }

    Cost submitAll(SampleCommand sample, int count) {
        long cpuBefore = cpuNanos();
        long before = System.nanoTime();
        Queue<CompletableFuture<Object>> outstanding = new ArrayDeque<>();
        for (int i = 0; i < count; i++) {
            if (outstanding.size() == OUTSTANDING) {
                outstanding.remove().join();
            }
            outstanding.add(leader.submit(sample).toCompletableFuture());
        }
        for (CompletableFuture<Object> result : outstanding) {
            result.join();
        }
        return new Cost((System.nanoTime() - before) / 1e6, (cpuNanos() - cpuBefore) / 1e6);
    }

    private static long cpuNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    /** Reads each command, and does next to nothing with it. */
    private static final class Till extends TypedStateMachine<SampleCommand, Object> {

        private long receipts;

        Till(Codec<SampleCommand> commands, Codec<Object> results) {
            super(commands, results);
        }

        @Override
        public int stateMachineVersion() {
            return 2;
        }

        @Override
        protected Object execute(SampleCommand command) {
            long total = switch (command) {
                case Transfer transfer -> transfer.cents();
                case Order order -> totalOf(order.lines());
                case Upload upload -> upload.content().size();
            };
            return new Receipt(++receipts, total);
        }

        private static long totalOf(List<Line> lines) {
            long total = 0;
            for (Line line : lines) {
                total += line.count() * line.cents();
            }
            return total;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeLong(receipts);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            receipts = in.readLong();
        }
    }
}
