package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.api.Member;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.backup.archive.Identities;
import io.quorate.process.UnusedPorts;
import io.quorate.spring.StarterTest.Sum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** The properties below {@code quorate.backup}, and what the Actuator shows of backups. */
@Timeout(120)
@Tag("slow")
class BackupPropertiesTest {
    @TempDir
    Path folder;

    private ApplicationContextRunner application;
    private String address;

    @BeforeEach
    void configure() throws IOException {
        address = "127.0.0.1:" + UnusedPorts.find(1).get(0);
        application = new ApplicationContextRunner()
                .withClassLoader(new FilteredClassLoader("org.springframework.boot.health"))
                .withConfiguration(AutoConfigurations.of(QuorateAutoConfiguration.class))
                .withPropertyValues(
                        "quorate.node=1",
                        "quorate.submit.timeout=1m",
                        "quorate.members=" + address,
                        "quorate.directory=" + folder.resolve("data"),
                        "quorate.backup.folder=" + folder.resolve("store"),
                        "quorate.backup.log-interval=20ms",
                        "quorate.backup.recipients=" + Identities.generate().recipient());
    }

    @Test
    void healthAndMetricsShowHowFarTheBackupsReach() {
        application.withBean(Sum.class).run(context -> {
            Replica replica = context.getBean(Replica.class);
            replica.typed(context.getBean(Sum.class))
                    .submit(5L)
                    .toCompletableFuture()
                    .join();
            while (!backup(ReplicaHealth.of(replica)).containsKey("snapshotTime")) {
                Thread.sleep(10);
            }
            assertThat(gauge(context, "quorate.backup.position")).isPositive();
            assertThat(gauge(context, "quorate.backup.snapshot.age.seconds")).isBetween(0.0, 120.0);
        });
    }

    @Test
    void aNodeWhoseStoreFailsStaysUpAndNamesAGroup() throws IOException {
        Files.createFile(folder.resolve("store"));
        application.withBean(GroupStateMachines.class, () -> group -> new Sum()).run(context -> {
            ReplicaNode node = context.getBean(ReplicaNode.class);
            Sum sum = new Sum();
            node.add(7, Member.voters(address), sum)
                    .typed(sum)
                    .submit(5L)
                    .toCompletableFuture()
                    .join();
            while (!backup(ReplicaHealth.of(node)).containsKey("problem")) {
                Thread.sleep(10);
            }
            assertThat(ReplicaHealth.of(node).status()).isEqualTo("UP");
            assertThat(backup(ReplicaHealth.of(node)).get("group")).isEqualTo(7);
            assertThat(gauge(context, "quorate.node.backup.failing")).isOne();
        });
    }

    @Test
    void anEmptyFolderTurnsThemOff() {
        application
                .withBean(Sum.class)
                .withPropertyValues("quorate.backup.folder=")
                .run(context -> assertThat(ReplicaJson.details(context.getBean(Replica.class)))
                        .doesNotContainKey("backup"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    recipients=nobody | recipients
                    intervall=1h | intervall is no setting
                    folder=/mnt/${share} | a placeholder
                    """)
    void aWrongPropertyIsNamedAndNothingIsWritten(String property, String message) {
        application
                .withBean(Sum.class)
                .withPropertyValues("quorate.backup." + property)
                .run(context -> assertThat(context).getFailure().hasMessageContainingAll("quorate.backup.", message));
        assertThat(folder).isEmptyDirectory();
    }

    private static Map<?, ?> backup(ReplicaHealth health) {
        return (Map<?, ?>) health.details().get("backup");
    }

    private static double gauge(ApplicationContext context, String name) {
        MeterRegistry registry = new SimpleMeterRegistry();
        context.getBean(MeterBinder.class).bindTo(registry);
        return registry.get(name).gauge().value();
    }
}
