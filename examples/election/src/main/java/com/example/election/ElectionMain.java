package com.example.election;

import io.quorate.api.Election;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** One instance of an election. Its arguments are its ID, its folder, and the addresses of all. */
public final class ElectionMain {

    private ElectionMain() {}

    public static void main(String[] args) {
        List<Member> members = Member.voters(Arrays.copyOfRange(args, 2, args.length));
        Map<String, String> network = Map.of("insecure", "true"); // no TLS
        Election election =
                Election.builder(NodeId.parse(args[0]), members, Path.of(args[1]))
                        .replica(replica -> replica.transport("thrift", network))
                        .onElected(token -> System.out.println("elected with token " + token))
                        .onDeposed(() -> System.out.println("deposed"))
                        .start();
        Runtime.getRuntime().addShutdownHook(new Thread(election::close));
    }
}
