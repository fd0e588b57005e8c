package io.quorate.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvalidOptionsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
            --engines=,|--engines has no value
            --nodes=0|--nodes 0 is not between 1 and 9
            --sizes=,|--sizes has no value
            --sizes=0|--sizes 0 is not between 1 and 1048576
            --outstanding=,|--outstanding has no value
            --outstanding=20000|--outstanding 20000 is not between 1 and 16384
            --outstanding=4,4|--outstanding has a value twice: [4, 4]
            --sizes=1048576|--outstanding 256 times --sizes 1048576 is more than 67108864 bytes
            --dir=missing|--dir missing is not a writable folder
            --plot=a.svg|--plot needs --overload
            --overload=0|--overload must be between 0.1 and 100 ms
            --overload=1 --plot=.|. is a folder
            --overload=1 --rates=5|--rates does not go with --overload
            --overload=1 --writes=propose|--overload needs --writes submit or forward
            failover --engines=,|--engines has no value
            failover --engines=a,a|--engines has a value twice: [a, a]
            failover --transports=,|--transports has no value
            failover --rounds=0|--rounds 0 is not between 1 and 10000
            failover --outstanding=257|--outstanding 257 is not between 1 and 256
            transport --transports=,|--transports has no value
            transport --transports=grpc,grpc|--transports has a value twice: [grpc, grpc]
            transport --batch=,|--batch has no value
            transport --size=3|--size 3 is not between 4 and 1048576
            transport --outstanding=5000|--outstanding 5000 is not between 1 and 4096
            transport --size=1048576|--size times --outstanding is more than 33554432 bytes
            transport --batch=1025|--batch 1025 is not between 1 and --outstanding 1024
            transport --rounds=0|--rounds 0 is not between 1 and 1000
            transport --transports=x|unknown transport 'x'; on the class path: grpc, inmemory, thrift
            --engines=paxos server|write --engines after 'server'
            --processes failover|'quorate bench failover' has no option --processes
            server --tls|--tls is for a running cluster, which --endpoints or --dir names
            --json=same --report=same|--json and --report name the same file
            server --keys=0|--keys 0 is less than 1
            server --pids=1|--pids needs --kubernetes
            server --kubernetes --pids=1|--pids needs --etcd-endpoints
            server --kubernetes --rates=5|--rates does not go with --kubernetes
            server --kubernetes --dir=a|--dir does not go with --kubernetes: name a running cluster with --etcd-endpoints
            server --kubernetes --etcd-endpoints=https://localhost:1|--etcd-endpoints cannot use TLS: https://localhost:1
            server --kubernetes --sizes=1,2|--kubernetes takes one value each of --sizes, --outstanding, --engines, --transports and --stores
            counter --report=page.html|this benchmark has no page: leave out --report
            """)
    void invalidOptionIsNamed(String words, String problem) {
        Cli bench = Cli.run(("bench " + words).split(" ", -1));
        assertThat(bench.exit()).isEqualTo(2);
        assertThat(bench.err().lines()).containsExactly("quorate: " + problem);
    }

    @Test
    void unknownEngineIsNamedWithTheKnownOnes() {
        assertThat(Cli.run("bench", "--engines=raft,zab").err())
                .containsPattern("unknown engine 'zab'; on the class path: .*mock, paxos, raft");
    }
}
