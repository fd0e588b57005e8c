package io.quorate.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvalidOptionsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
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
                    --overload=1 --workload=a.jar|--workload does not go with --overload
                    --workload=missing.jar|--workload: there is no missing.jar; is it built?
                    --workload=pom.xml|--workload: pom.xml is neither a jar nor a folder of classes
                    --workload=a.jar --sizes=10|--sizes would have no effect on the commands of a workload
                    --workload-class=java.lang.String|java.lang.String does not implement BenchmarkWorkload
                    --rtt=70|--rtt takes times with a unit, such as 0.5ms or 70ms, not '70'
                    --rtt=3s|--rtt 3s is more than 2s
                    --rtt=1ms,2ms --nodes=5|--rtt has 2 times for 5 nodes: give one, or one for each node but the first, or name pairs as in 1-2=2ms
                    --rtt=1-2=1ms|--rtt lacks 1-3=TIME, or a bare time for the rest
                    --rtt=1-4=1ms,2ms|--rtt: '1-4' is no pair of 1, 2, 3; --nodes and --sites say which there are
                    --rtt=1-2=1ms,2-1=2ms|--rtt has a second time for the same links: 2-1=2ms
                    --rtt=1ms --nodes=1|a single node has no links for --rtt or --bandwidth; raise --nodes
                    --rtt=1ms --transports=inmemory|--transports inmemory has no connections, which --rtt and --bandwidth need
                    --sites=a,b,c --rtt=1ms|--sites needs round trips between them, as in --rtt east-west=70ms
                    --sites=a,b --rtt=a-b=1ms --nodes=3|--sites names 2 nodes, but --nodes is 3
                    --bandwidth=100MB|--bandwidth takes a rate such as 100Mbit/s, 1Gbit/s or 20MB/s, not '100MB'
                    --sync=1ms --storage=memory|--sync would have no effect on another --storage than wal
                    --sync=1ms,2ms --nodes=3|--sync has 2 times for 3 nodes: give one, or one for each node
                    --fail-over=process --nodes=2|--fail-over needs 3 nodes or more
                    --set=window|--set takes KEY=VALUE, not 'window'
                    --set=windw=5|there is no setting windw; did you mean window?
                    --set=window=0|consensus.paxos.window must be a whole number from 1 to 65536, not '0'
                    --engines=raft --set=quorum=majority|quorum would have no effect: this run has only the settings of consensus.raft, transport.grpc, storage.wal, consensus
                    --set=batch_bytes_max=1MiB|batch_bytes_max is a setting of consensus.raft and transport.grpc and consensus.paxos: write the whole key
                    --set=priority=5|priority would have no effect: all nodes would have the same; the first node of --rtt leads
                    --set=tls_reload=5s|tls_reload would have no effect without tls_certificate
                    --vary=lease_reads=true,false|lease_reads is about reads, but this run measures none; 'quorate bench --reads 50' does
                    --reads=9 --set=lease_reads=false --vary=clock_error_percent_max=1,9|clock_error_percent_max would have no effect without lease_reads
                    --fail-over=process,machine --rounds=1|--rounds 1 starts each cluster once, so it takes one --fail-over
                    --vary=window=1|--vary needs two values or more, as in KEY=A,B; --set fixes one
                    --vary=window=1,2 --vary=kept_slots=1,2,3|each --vary needs the same number of values, since their n-th values go together
                    --vary=window=1,1|--vary has the same values twice; to compare a cluster with itself, name its engine twice
                    --vary=window=1,2 --set=consensus.paxos.window=3|consensus.paxos.window is given twice; leave out one
                    server --endpoints=localhost:1 --rounds=2|--rounds needs --engines to compare on a running cluster
                    server --endpoints=localhost:1 --engines=raft,paxos --set=compression=zstd|compression would have no effect: this run has only the settings of consensus.raft, consensus.paxos
                    server --endpoints=localhost:1 --engines=raft,paxos --nodes=2|--nodes 2 is not 1, 3 or 5, as a namespace's replicas are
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
