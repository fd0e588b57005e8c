package io.quorate.backup.s3;

import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.backup.store.ObjectStore;
import io.quorate.backup.store.ObjectStoreProvider;
import io.quorate.support.library.Library;
import io.quorate.support.library.LibraryCheck;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;

/** Provides the store {@code s3}. Loads no class of the AWS SDK before a store is opened. */
public final class S3StoreProvider implements ObjectStoreProvider {

    @Override
    public String name() {
        return "s3";
    }

    @Override
    public String description() {
        return "A bucket of Amazon S3, or of a store that is compatible with it.";
    }

    @Override
    public List<Setting> settings() {
        return S3Settings.ALL;
    }

    @Override
    public List<SettingProblem> problems(Settings settings) {
        return S3Settings.problems(settings);
    }

    @Override
    public Optional<String> locationProblem(String location) {
        return S3Location.problem(location);
    }

    @Override
    public ObjectStore open(String location, Settings settings) {
        LibraryCheck.of("backups to S3", getClass())
                .needs(Library.AWS_SDK, () -> LegacyMd5Plugin.class)
                .enforce();
        return new S3Store(S3Location.of(location), new S3Settings(settings, System.getenv()));
    }
}
