package com.example.counter;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.TypedReplica;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Scanner;

/** Runs one replica of a counter, and adds each number of the standard input to it. */
public final class CounterMain {

    private CounterMain() {}

    /**
     * @param arguments this replica's ID, its folder, and the addresses of all replicas in the
     *     order of their IDs
     */
    public static void main(String[] arguments) throws InterruptedException {
        NodeId self = NodeId.parse(arguments[0]);
        Path folder = Path.of(arguments[1]);
        List<Member> members = Member.voters(Arrays.copyOfRange(arguments, 2, arguments.length));

        Counter counter = new Counter();
        try (Replica replica =
                Replica.builder(self, members, folder, counter)
                        .engine("paxos")
                        .transport("thrift", Map.of("insecure", "true")) // no TLS
                        .start()) {
            System.out.println("node " + replica.awaitLeader(Duration.ofSeconds(30)) + " leads");
            TypedReplica<Long, Long> typed = replica.typed(counter);
            Scanner numbers = new Scanner(System.in);
            while (numbers.hasNext()) {
                System.out.println(typed.submit(numbers.nextLong()).toCompletableFuture().join());
            }
        }
    }
}
