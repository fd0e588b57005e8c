package io.quorate.it;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The rules that keep engines, transports, stores and the server from knowing each other. */
class ArchitectureTest {

    private static JavaClasses quorate;

    @BeforeAll
    static void importClasses() {
        quorate =
                new ClassFileImporter()
                        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                        .importPackages("io.quorate");
        assertThat(quorate.size()).as("classes found").isGreaterThan(100);
    }

    @Test
    void apiKnowsNothingButItself() {
        classes()
                .that()
                .resideInAPackage("io.quorate.api..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("io.quorate.api..", "java..", "org.jspecify..")
                .check(quorate);
    }

    @Test
    void mockUsesTheApiAndTheHostAlone() {
        classes()
                .that()
                .resideInAPackage("io.quorate.mock..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "io.quorate.mock..",
                        "io.quorate.api..",
                        "io.quorate.runtime..",
                        "java..",
                        "org.jspecify..",
                        "org.slf4j..")
                .check(quorate);
    }

    @Test
    void hostKnowsNoEngineTransportOrStore() {
        noClasses()
                .that()
                .resideInAPackage("io.quorate.runtime..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.quorate.mock..",
                        "io.quorate.raft..",
                        "io.quorate.paxos..",
                        "io.quorate.transport..",
                        "io.quorate.kv..",
                        "io.quorate.server..",
                        "io.quorate.cli..")
                .check(quorate);
    }

    @Test
    void transportsKnowTheApiAndNotEachOther() {
        slices().matching("io.quorate.transport.(*)..")
                .should()
                .notDependOnEachOther()
                .ignoreDependency(
                        resideInAPackage("io.quorate.transport.."),
                        resideInAPackage("io.quorate.transport.net.."))
                .check(quorate);
        noClasses()
                .that()
                .resideInAPackage("io.quorate.transport..")
                .should()
                .dependOnClassesThat(oursOutside("io.quorate.transport..", "io.quorate.api.."))
                .check(quorate);
    }

    @Test
    void sharedTransportCodeKnowsNoTransport() {
        classes()
                .that()
                .resideInAPackage("io.quorate.transport.net..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "io.quorate.transport.net..",
                        "io.quorate.api..",
                        "java..",
                        "javax.net.ssl..",
                        "org.jspecify..",
                        "org.slf4j..")
                .check(quorate);
    }

    @Test
    void serverAndCommandNameNoEngineTransportOrStore() {
        noClasses()
                .that()
                .resideInAnyPackage("io.quorate.server..", "io.quorate.cli..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.quorate.runtime",
                        "io.quorate.runtime.core..",
                        "io.quorate.runtime.host..",
                        "io.quorate.runtime.storage..",
                        "io.quorate.mock..",
                        "io.quorate.raft..",
                        "io.quorate.paxos..",
                        "io.quorate.transport..",
                        "io.quorate.kv.etcd..",
                        "io.quorate.kv.grpc..",
                        "io.quorate.kv.lua..",
                        "io.quorate.kv.resp..",
                        "io.quorate.kv.thrift..",
                        "io.quorate.kv.rocksdb..")
                .check(quorate);
    }

    @Test
    void clientProtocolKnowsNeitherClientNorServer() {
        noClasses()
                .that()
                .resideInAPackage("io.quorate.kv.protocol..")
                .should()
                .dependOnClassesThat(
                        oursOutside(
                                "io.quorate.kv.protocol..",
                                "io.quorate.kv.v1..",
                                "io.quorate.admin.v1..",
                                "io.quorate.admin.wire",
                                "io.quorate.kv.program",
                                "io.quorate.kv",
                                "io.quorate.api.."))
                .check(quorate);
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.quorate.kv.etcd..",
                        "io.quorate.kv.grpc..",
                        "io.quorate.kv.resp..",
                        "io.quorate.kv.thrift..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.quorate.kv.client..", "io.quorate.server..")
                .check(quorate);
    }

    @Test
    void clientKnowsItsCallsAndNoNetworkProtocol() {
        noClasses()
                .that()
                .resideInAPackage("io.quorate.kv.client..")
                .should()
                .dependOnClassesThat(
                        oursOutside(
                                "io.quorate.kv.client..",
                                "io.quorate.kv.protocol..",
                                "io.quorate.kv.v1..",
                                "io.quorate.kv.program",
                                "io.quorate.admin.v1..",
                                "io.quorate.kv",
                                "io.quorate.api.."))
                .check(quorate);
        slices().matching("io.quorate.kv.(etcd|grpc|resp|thrift)..")
                .should()
                .notDependOnEachOther()
                // etcd's API runs on the same gRPC server.
                .ignoreDependency(
                        resideInAnyPackage("io.quorate.kv.etcd", "io.quorate.kv.etcd.json"),
                        resideInAPackage("io.quorate.kv.grpc"))
                .check(quorate);
    }

    @Test
    void adminPortKnowsNoKeys() {
        noClasses()
                .that()
                .resideInAPackage("io.quorate.admin..")
                .should()
                .dependOnClassesThat(
                        oursOutside(
                                "io.quorate.admin..",
                                "io.quorate.api..",
                                "io.quorate.runtime..",
                                "io.quorate.kv.health",
                                "io.quorate.kv.v1"))
                .check(quorate);
    }

    @Test
    void luaKnowsNothingOfQuorate() {
        noClasses()
                .that()
                .resideInAPackage("io.quorate.kv.lua..")
                .should()
                .dependOnClassesThat(oursOutside("io.quorate.kv.lua.."))
                .check(quorate);
    }

    @Test
    void simulationCommandNamesNoEngine() {
        noClasses()
                .that()
                .resideInAPackage("io.quorate.simulation..")
                .should()
                .dependOnClassesThat(
                        oursOutside(
                                "io.quorate.simulation..",
                                "io.quorate.api..",
                                "io.quorate.cli..",
                                "io.quorate.server..",
                                "io.quorate.kv",
                                "io.quorate.kv.client..",
                                "io.quorate.testkit.history..",
                                "io.quorate.testkit.people..",
                                "io.quorate.testkit.race..",
                                "io.quorate.testkit.search..",
                                "io.quorate.testkit.sim.."))
                .check(quorate);
    }

    @Test
    void serverAndCommandNeedNoTestKit() {
        noClasses()
                .that()
                .resideInAnyPackage("io.quorate.server..", "io.quorate.cli..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.quorate.testkit..", "io.quorate.simulation..")
                .check(quorate);
    }

    @Test
    void productKnowsNoBenchmark() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.quorate.bench..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.quorate.bench..")
                .check(quorate);
    }

    @Test
    void examplesKnowTheApiAlone() {
        classes()
                .that()
                .resideInAPackage("io.quorate.examples..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "io.quorate.examples..", "io.quorate.api..", "java..", "org.jspecify..")
                .check(quorate);
    }

    @Test
    void benchmarkNamesNoEngineTransportOrStore() {
        noClasses()
                .that()
                .resideInAPackage("io.quorate.bench..")
                .should()
                .dependOnClassesThat(
                        oursOutside(
                                "io.quorate.bench..",
                                "io.quorate.api..",
                                "io.quorate.process..",
                                "io.quorate.cli..",
                                "io.quorate.server.config..",
                                "io.quorate.server.node..",
                                "io.quorate.admin.status..",
                                "io.quorate.server.log..",
                                "io.quorate.kv",
                                "io.quorate.kv.state..",
                                "io.quorate.kv.client..",
                                "io.quorate.kv.protocol..",
                                "io.quorate.kv.v1..",
                                "io.quorate.admin.v1.."))
                .check(quorate);
    }

    @Test
    void librariesStayWhereTheyBelong() {
        onlyIn("io.micronaut..", "io.quorate.server..");
        onlyIn("jakarta.inject..", "io.quorate.server..");
        onlyIn("org.springframework..", "io.quorate.spring..");
        onlyIn("org.rocksdb..", "io.quorate.kv.rocksdb..");
        onlyIn("org.apache.thrift..", "io.quorate.transport.thrift..", "io.quorate.kv.thrift..");
        onlyIn(
                "io.netty..",
                "io.quorate.admin.port",
                "io.quorate.transport.grpc..",
                "io.quorate.kv.etcd",
                "io.quorate.kv.etcd.json",
                "io.quorate.kv.grpc..",
                "io.quorate.kv.resp..",
                "io.quorate.kv.thrift..",
                "io.quorate.bench.transport..");
        onlyIn(
                "io.grpc..",
                "io.quorate.admin.port",
                "io.quorate.transport.grpc..",
                "io.quorate.kv.etcd",
                "io.quorate.kv.etcd.migrate",
                "io.quorate.kv.etcd.service",
                "io.quorate.kv.etcd.traffic",
                "io.quorate.kv.grpc..");
    }

    /** Spring Boot 3.5 brings Netty 4.1; {@link SpringIT} runs the transport on it. */
    @Test
    void transportsAndClientsUseNothingThatIsNewInNetty42() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.quorate.transport..", "io.quorate.kv.grpc..", "io.quorate.kv.thrift..")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("io\\.netty\\..*(IoHandler|IoEventLoop|Ticker).*")
                .orShould()
                .accessField("io.netty.channel.ChannelOption", "RECVBUF_ALLOCATOR")
                .check(quorate);
    }

    /** An application may have SLF4J 1.7. Only the server and the command bring their own. */
    @Test
    void libraryUsesNothingThatIsNewInSlf4j2() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.quorate.server..", "io.quorate.cli..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.slf4j.event..", "org.slf4j.spi..")
                .orShould()
                .accessTargetWhere(
                        target(owner(resideInAPackage("org.slf4j")))
                                .and(target(nameMatching("at[A-Z].*|.*ForLevel|.*Builder|.*Key"))))
                .check(quorate);
    }

    @Test
    void coresAreDeterministic() {
        noClasses()
                .that()
                .resideInAnyPackage("io.quorate.runtime", "..core..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.util.concurrent..",
                        "java.io..",
                        "java.net..",
                        "java.nio.file..",
                        "java.nio.channels..")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(Math.class, "random")
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(Thread.class, java.util.Random.class, java.util.UUID.class)
                .check(quorate);
    }

    @Test
    void nothingIsDeserializedByJava() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.io.ObjectInputStream")
                .check(quorate);
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.quorate.(**)").should().beFreeOfCycles().check(quorate);
    }

    @Test
    void namesSayWhatThingsAre() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.quorate.kv.v1..", "io.quorate.admin.v1..")
                .should()
                .haveSimpleNameEndingWith("Impl")
                .orShould()
                .haveSimpleNameEndingWith("Utils")
                .orShould()
                .haveSimpleNameEndingWith("Manager")
                .orShould()
                .haveSimpleNameEndingWith("Helper")
                .check(quorate);
    }

    private static void onlyIn(String library, String... homes) {
        noClasses()
                .that()
                .resideInAPackage("io.quorate..")
                .and()
                .resideOutsideOfPackages(homes)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library)
                .check(quorate);
    }

    private static DescribedPredicate<com.tngtech.archunit.core.domain.JavaClass> oursOutside(
            String... homes) {
        DescribedPredicate<com.tngtech.archunit.core.domain.JavaClass> allowed =
                resideInAPackage(homes[0]);
        for (int i = 1; i < homes.length; i++) {
            allowed = allowed.or(resideInAPackage(homes[i]));
        }
        return resideInAPackage("io.quorate..").and(DescribedPredicate.not(allowed));
    }
}
