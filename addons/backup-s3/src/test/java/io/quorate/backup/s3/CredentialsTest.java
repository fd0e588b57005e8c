package io.quorate.backup.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.backup.store.ObjectStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Where credentials come from. One server on loopback stands for all of a cloud's services. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CredentialsTest {
    private static final String ROLE = """
            {"AccessKeyId": "role", "SecretAccessKey": "s", "Token": "t",
             "Expiration": "2100-01-01T00:00:00Z"}
            """;

    private final Properties properties = (Properties) System.getProperties().clone();
    private ScriptedServer cloud;
    private ScriptedServer s3;

    @BeforeEach
    void start() throws IOException {
        cloud = new ScriptedServer();
        s3 = new ScriptedServer();
        System.setProperty("aws.ec2MetadataServiceEndpoint", cloud.endpoint());
        System.setProperty("aws.disableEc2Metadata", "false");
        System.setProperty("aws.containerCredentialsPath", "/role");
        System.setProperty("aws.containerServiceEndpoint", cloud.endpoint());
        System.setProperty("aws.endpointUrlSts", cloud.endpoint());
        // With this, an SDK that is left to itself asks for the machine's region.
        System.setProperty("aws.defaultsMode", "auto");
    }

    @AfterEach
    void stop() {
        System.setProperties(properties);
        cloud.close();
        s3.close();
    }

    private void write(Map<String, String> settings, Map<String, String> environment) throws IOException {
        try (ObjectStore store = s3.store(settings, environment)) {
            store.put("a", new byte[1]);
        }
    }

    private String lastHeader(String name) {
        return s3.requests.get(s3.requests.size() - 1).headers().getFirst(name);
    }

    /** Runs first, since the SDK would ask for the region only once in a process. */
    @Test
    @Order(1)
    void byDefaultTheCloudIsNotAsked() throws IOException {
        assertThatThrownBy(() -> write(Map.of(), Map.of()))
                .hasMessageStartingWith("cannot write s3://bucket/p/a: there is no secret key");
        assertThat(s3.requests).isEmpty();

        write(Map.of(), Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "secret"));
        assertThat(lastHeader("Authorization")).containsPattern("Credential=id/\\d+/us-east-1/");
        assertThat(cloud.requests).isEmpty();
    }

    @Test
    void settingsComeBeforeTheEnvironment(@TempDir Path folder) throws IOException {
        Map<String, String> environment = Map.of(
                "AWS_ACCESS_KEY_ID",
                "id",
                "AWS_SECRET_ACCESS_KEY",
                "secret",
                "AWS_SESSION_TOKEN",
                "token",
                "AWS_REGION",
                "there",
                "AWS_ENDPOINT_URL",
                cloud.endpoint());
        write(Map.of(), environment);
        assertThat(lastHeader("Authorization")).containsPattern("Credential=id/\\d+/there/");
        assertThat(lastHeader("X-Amz-Security-Token")).isEqualTo("token");

        String file = Files.writeString(folder.resolve("secret"), "other").toString();
        write(Map.of("access_key_id", "own", "secret_key_file", file, "region", "here"), environment);
        assertThat(lastHeader("Authorization")).containsPattern("Credential=own/\\d+/here/");
        assertThat(lastHeader("X-Amz-Security-Token")).isNull();
        assertThat(cloud.requests).isEmpty();
    }

    @Test
    void aNewIdInItsFileSignsTheNextRequest(@TempDir Path folder) throws IOException {
        Path id = folder.resolve("id");
        try (ObjectStore opened = s3.store(
                Map.of("access_key_id_file", id.toString()),
                Map.of("AWS_ACCESS_KEY_ID", "stale", "AWS_SECRET_ACCESS_KEY", "secret"))) {
            for (String name : List.of("first", "second")) {
                Files.writeString(id, name + "\n");
                opened.put("a", new byte[1]);
                assertThat(lastHeader("Authorization")).contains("Credential=" + name + "/");
            }
            Files.writeString(id, "");
            assertThatThrownBy(() -> opened.put("a", new byte[1])).hasMessageContaining(id + " must have the ID");
        }
    }

    @Test
    void noErrorHasASecret(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("secret"), "hush\nhush\nhush");
        assertThatThrownBy(() -> write(Map.of("secret_key_file", file.toString()), Map.of()))
                .hasMessageContaining(file + " must have the secret key")
                .satisfies(CredentialsTest::isDiscreet);
        assertThatThrownBy(() -> write(
                        Map.of("access_key_id", "id"),
                        Map.of("AWS_SECRET_ACCESS_KEY", "hush", "AWS_SESSION_TOKEN", "hush\nhush")))
                .hasMessageContaining("check the credentials")
                .satisfies(CredentialsTest::isDiscreet);
    }

    private static void isDiscreet(Throwable failure) {
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        assertThat(trace.toString()).doesNotContain("hush");
    }

    @Test
    void aSettingChoosesTheRoleOfTheMachine() throws IOException {
        cloud.answers(cloud.reply(200, "token"), cloud.reply(200, "name"), cloud.reply(200, ROLE));
        write(Map.of("credentials", "instance"), Map.of());
        assertThat(lastHeader("Authorization")).contains("Credential=role/");
    }

    @Test
    void aSettingChoosesTheRoleOfTheContainer() throws IOException {
        cloud.answers(cloud.reply(404, ""));
        assertThatThrownBy(() -> write(Map.of("credentials", "container"), Map.of()))
                .hasMessageContaining("the role of the container gives no credentials");

        cloud.answers(cloud.reply(200, ROLE));
        write(Map.of("credentials", "container"), Map.of());
        assertThat(lastHeader("Authorization")).contains("Credential=role/");
    }

    @Test
    void aSettingChoosesTheWebIdentity(@TempDir Path folder) throws IOException {
        cloud.answers(cloud.reply(200, """
                        <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                        <AccessKeyId>role</AccessKeyId><SecretAccessKey>s</SecretAccessKey>
                        <SessionToken>t</SessionToken><Expiration>2100-01-01T00:00:00Z</Expiration>
                        </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
                        """));
        Path token = Files.writeString(folder.resolve("token"), "signed");
        write(
                Map.of("credentials", "web_identity"),
                Map.of(
                        "AWS_ROLE_ARN",
                        "arn",
                        "AWS_WEB_IDENTITY_TOKEN_FILE",
                        token.toString(),
                        "AWS_ENDPOINT_URL_STS",
                        cloud.endpoint()));

        assertThat(cloud.requests.get(0).body()).contains("WebIdentityToken=signed");
        assertThat(lastHeader("Authorization")).contains("Credential=role/");
    }
}
