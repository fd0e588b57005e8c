package io.quorate.backup.s3;

import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings of a store, completed by the environment variables that AWS's tools read. */
final class S3Settings {
    private static final String ENDPOINT = "endpoint";
    private static final String REGION = "region";
    private static final String ADDRESSING = "addressing";
    private static final String CREDENTIALS = "credentials";
    private static final String KEY_ID = "access_key_id";
    private static final String KEY_ID_FILE = "access_key_id_file";
    private static final String SECRET_FILE = "secret_key_file";
    private static final String CA_FILE = "ca_file";
    private static final String TIMEOUT = "timeout";

    private static final Pattern REGION_NAME = Pattern.compile("[\\w-]*");
    private static final String URL_RULE =
            "must be a URL such as https://s3.example.org:9000, without a user or a query";

    /** Where credentials come from. All but the first ask a service of the cloud. */
    enum CredentialSource {
        KEYS,
        INSTANCE,
        CONTAINER,
        WEB_IDENTITY
    }

    static final List<Setting> ALL = List.of(
            Setting.text(
                    ENDPOINT,
                    "",
                    "The URL of a store other than Amazon's. If empty, AWS_ENDPOINT_URL_S3 or AWS_ENDPOINT_URL names it, or else the store is Amazon's."),
            Setting.text(
                    REGION,
                    "",
                    "The bucket's region. If empty, AWS_REGION or AWS_DEFAULT_REGION names it, or else it is us-east-1."),
            Setting.choice(
                    ADDRESSING,
                    "Whether the bucket's name goes into the path or the host of a URL; auto chooses the path if an endpoint is given.",
                    "auto",
                    "path",
                    "host"),
            Setting.choice(
                    CREDENTIALS,
                    "Where credentials come from: keys asks nobody; the others ask the cloud for the role of the machine, the container or the service account.",
                    "keys",
                    "instance",
                    "container",
                    "web_identity"),
            Setting.text(KEY_ID, "", "The ID of the access key. If empty, AWS_ACCESS_KEY_ID has it."),
            Setting.path(
                    KEY_ID_FILE,
                    "",
                    "A file with the ID of the access key, in place of access_key_id; a change takes effect at once."),
            Setting.path(
                    SECRET_FILE,
                    "",
                    "A file with the secret key, or with the key's ID and the secret on two lines; a change takes effect at once. If empty, AWS_SECRET_ACCESS_KEY has the secret."),
            Setting.path(
                    CA_FILE,
                    "",
                    "The certificates that the endpoint's must be signed by. If empty, AWS_CA_BUNDLE names them, or else they are the JDK's."),
            Setting.duration(
                    TIMEOUT,
                    Duration.ofSeconds(20),
                    Duration.ofMillis(100),
                    Duration.ofHours(1),
                    "How long a request may take for each MiB that it moves, before it is tried again."));

    private final Settings settings;
    private final Map<String, String> environment;

    S3Settings(Settings settings, Map<String, String> environment) {
        this.settings = settings;
        this.environment = environment;
    }

    static List<SettingProblem> problems(Settings settings) {
        List<SettingProblem> problems = new ArrayList<>();
        String endpoint = settings.text(ENDPOINT).strip();
        if (!endpoint.isEmpty() && url(endpoint).isEmpty()) {
            problems.add(new SettingProblem(ENDPOINT, URL_RULE));
        }
        if (!REGION_NAME.matcher(settings.text(REGION)).matches()) {
            problems.add(new SettingProblem(REGION, "must be a name such as eu-central-1"));
        }
        if (!settings.text(KEY_ID).isEmpty() && !settings.text(KEY_ID_FILE).isEmpty()) {
            problems.add(new SettingProblem(KEY_ID_FILE, "must be empty if access_key_id is given"));
        }
        for (String key : List.of(KEY_ID, KEY_ID_FILE, SECRET_FILE)) {
            if (!settings.text(CREDENTIALS).equals("keys")
                    && !settings.text(key).isEmpty()) {
                problems.add(new SettingProblem(key, "must be empty unless the credentials are keys"));
            }
        }
        return problems;
    }

    private static Optional<URI> url(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(url -> "http".equals(url.getScheme()) || "https".equals(url.getScheme()))
                    .filter(url -> url.getHost() != null && url.getPort() <= 0xffff)
                    .filter(url -> url.getUserInfo() == null && url.getQuery() == null);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /** Empty for Amazon's. */
    Optional<URI> endpoint() {
        return text(ENDPOINT, "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL")
                .map(text -> checkedUrl(text, "the endpoint in AWS_ENDPOINT_URL_S3 or AWS_ENDPOINT_URL"));
    }

    /** Where a web identity is exchanged for credentials; empty for Amazon's service. */
    Optional<URI> stsEndpoint() {
        return variable("AWS_ENDPOINT_URL_STS").map(text -> checkedUrl(text, "AWS_ENDPOINT_URL_STS"));
    }

    private static URI checkedUrl(String text, String source) {
        return url(text).orElseThrow(() -> new SetupException(source + " " + URL_RULE));
    }

    String region() {
        return text(REGION, "AWS_REGION", "AWS_DEFAULT_REGION").orElse("us-east-1");
    }

    boolean isPathStyle() {
        String addressing = settings.text(ADDRESSING);
        return addressing.equals("auto") ? endpoint().isPresent() : addressing.equals("path");
    }

    CredentialSource credentialSource() {
        return CredentialSource.valueOf(settings.text(CREDENTIALS).toUpperCase(Locale.ROOT));
    }

    Optional<String> keyId() {
        return text(KEY_ID, "AWS_ACCESS_KEY_ID");
    }

    Optional<Path> keyIdFile() {
        return text(KEY_ID_FILE).map(Path::of);
    }

    Optional<Path> secretFile() {
        return text(SECRET_FILE).map(Path::of);
    }

    Optional<Path> caFile() {
        return text(CA_FILE, "AWS_CA_BUNDLE").map(Path::of);
    }

    Duration timeout() {
        return settings.duration(TIMEOUT);
    }

    Optional<String> variable(String name) {
        return unlessBlank(environment.getOrDefault(name, ""));
    }

    private Optional<String> text(String key, String... variables) {
        return unlessBlank(settings.text(key))
                .or(() -> Stream.of(variables)
                        .flatMap(name -> variable(name).stream())
                        .findFirst());
    }

    private static Optional<String> unlessBlank(String text) {
        return text.isBlank() ? Optional.empty() : Optional.of(text.strip());
    }
}
