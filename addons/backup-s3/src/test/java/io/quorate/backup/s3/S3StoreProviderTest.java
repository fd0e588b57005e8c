package io.quorate.backup.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Settings;
import io.quorate.backup.store.ObjectStore;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Locations and settings. No store here is used. */
class S3StoreProviderTest {
    private final S3StoreProvider provider = new S3StoreProvider();

    @ParameterizedTest
    @CsvSource({"s3://my.bucket, ''", "s3://my.bucket/, ''", "s3://my.bucket/a, a/", "s3://my.bucket/a/b c/, a/b c/"})
    void aLocationHasABucketAndAPrefix(String location, String prefix) {
        assertThat(provider.locationProblem(location)).isEmpty();
        assertThat(S3Location.of(location)).isEqualTo(new S3Location("my.bucket", prefix));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "s3://",
                "s3:///a",
                "s3://host:9000/bucket",
                "s3://id:secret@bucket",
                "s3://bucket//a",
                "s3://bucket/a/..",
                "s3://bucket/a\nb",
                "s3://fast--az1--x-s3"
            })
    void aMalformedLocationIsRefused(String location) {
        assertThat(provider.locationProblem(location)).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "endpoint, host:9000",
        "endpoint, https://id:hush@host",
        "endpoint, http://a b",
        "region, eu/west",
        "access_key_id, id"
    })
    void anUnusableSettingIsRefused(String key, String value) {
        assertThat(provider.problems(Settings.of(provider, Map.of(key, value, "credentials", "instance"))))
                .singleElement()
                .asString()
                .startsWith(key + " must be")
                .doesNotContain("hush");
    }

    @Test
    void anEndpointMeansThePathStyle() {
        Settings defaults = Settings.defaults(provider);
        Map<String, String> custom = Map.of("AWS_ENDPOINT_URL", "http://127.0.0.1:1");
        assertThat(new S3Settings(defaults, Map.of()).isPathStyle()).isFalse();
        assertThat(new S3Settings(defaults, custom).isPathStyle()).isTrue();
        assertThat(new S3Settings(Settings.of(provider, Map.of("addressing", "host")), custom).isPathStyle())
                .isFalse();
    }

    @Test
    void itsSettingsAreCheckedWithoutTheSdk() throws Exception {
        URL[] ours = {codeOf(S3StoreProvider.class), codeOf(ObjectStore.class), codeOf(Settings.class)};
        try (URLClassLoader loader = new URLClassLoader(ours, ClassLoader.getPlatformClassLoader())) {
            Class<?> type = loader.loadClass(S3StoreProvider.class.getName());
            Class<?> settings = loader.loadClass(Settings.class.getName());
            Object alone = type.getConstructor().newInstance();
            Object defaults = settings.getMethod("defaults", loader.loadClass("io.quorate.api.Provider"))
                    .invoke(null, alone);
            assertThat(type.getMethod("problems", settings).invoke(alone, defaults))
                    .isEqualTo(List.of());
        }
    }

    private static URL codeOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
