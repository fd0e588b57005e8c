package com.example.transfers;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** One replica. Its arguments are its number, its folder, its client port, and all members. */
public final class BankReplica {

    private BankReplica() {}

    public static void main(String[] arguments) throws InterruptedException {
        List<Member> members = Member.voters(Arrays.copyOfRange(arguments, 3, arguments.length));
        Replica replica =
                start(Integer.parseInt(arguments[0]), members, Path.of(arguments[1]), arguments[2]);
        Runtime.getRuntime().addShutdownHook(new Thread(replica::close));
        replica.awaitStop();
    }

    static Replica start(int number, List<Member> members, Path folder, String clientPort) {
        return Replica.builder(NodeId.of(number), members, folder, new Bank())
                .engine("raft")
                .transport("thrift")
                .clientPort(clientPort)
                .start();
    }
}
