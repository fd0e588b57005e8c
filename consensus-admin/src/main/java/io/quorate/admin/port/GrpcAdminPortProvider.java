package io.quorate.admin.port;

import io.grpc.StatusOr;
import io.quorate.api.AdminPortProvider;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.library.Library;
import io.quorate.api.library.LibraryCheck;
import io.quorate.api.support.OpenParts;
import io.quorate.kv.v1.StatusRequest;
import java.util.List;

/** Opens admin ports that speak gRPC, as the {@code quorate} command does. */
public final class GrpcAdminPortProvider implements AdminPortProvider {

    /** For {@link java.util.ServiceLoader}. */
    public GrpcAdminPortProvider() {}

    @Override
    public String name() {
        return "admin";
    }

    @Override
    public String description() {
        return "The port at which the quorate command administers an application's groups.";
    }

    @Override
    public List<Setting> settings() {
        return PortSettings.ALL;
    }

    @Override
    public Port open(Plan plan) {
        LibraryCheck.ofShadedPart("the admin port", getClass())
                .needs(Library.PROTOBUF, () -> StatusRequest.getDefaultInstance())
                .needs(Library.GRPC, () -> StatusOr.class)
                .needsWhatGrpcNeeds()
                .enforce();
        PortSettings settings = new PortSettings(plan);
        SettingProblem.refuse(settings.problems());
        try {
            return OpenParts.open(parts -> new AdminPort(plan, settings, parts));
        } catch (LinkageError e) {
            throw new ConsensusException(
                    new ConsensusError.Invalid(
                            "the admin port cannot run on the application's gRPC, Netty and Guava ("
                                    + e
                                    + "); upgrade them, or depend on io.quorate:quorate-shaded"),
                    e);
        }
    }
}
