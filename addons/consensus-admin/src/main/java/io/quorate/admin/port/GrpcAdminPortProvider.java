package io.quorate.admin.port;

import io.grpc.StatusOr;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.runtime.replica.AdminPortProvider;
import io.quorate.support.OpenParts;
import io.quorate.support.library.Library;
import io.quorate.support.library.LibraryCheck;
import java.util.List;
import java.util.function.Function;

/** Opens admin ports that speak gRPC, as the {@code quorate} command does. */
public final class GrpcAdminPortProvider implements AdminPortProvider {

    /** For {@link java.util.ServiceLoader}. */
    public GrpcAdminPortProvider() {}

    @Override
    public String name() {
        return ADMIN;
    }

    @Override
    public String description() {
        return "The port at which the quorate command administers an application's groups.";
    }

    @Override
    public List<Setting> settings() {
        return AdminSettings.ALL;
    }

    @Override
    public List<SettingProblem> problems(Plan plan) {
        return new AdminSettings(plan).problems();
    }

    @Override
    public List<SettingProblem> fileProblems(Plan plan) {
        return new PortSettings(name(), plan).fileProblems();
    }

    @Override
    public Port open(Plan plan) {
        return openChecked("the admin port", parts -> {
            AdminSettings settings = new AdminSettings(plan);
            SettingProblem.refuse(settings.problems());
            return new AdminPort(settings, parts);
        });
    }

    /** Opens a port, if the application's libraries can run it. */
    static Port openChecked(String name, Function<OpenParts, Port> opening) {
        LibraryCheck.ofShadedPart(name, GrpcAdminPortProvider.class)
                .needs(Library.PROTOBUF, () -> StatusRequest.getDefaultInstance())
                .needs(Library.GRPC, () -> StatusOr.class)
                .needsWhatGrpcNeeds()
                .enforce();

        try {
            return OpenParts.open(opening);
        } catch (LinkageError e) {
            throw new ConsensusException(
                    new ConsensusError.Invalid(name
                            + " cannot run on the application's gRPC, Netty and Guava ("
                            + e
                            + "); upgrade them, or depend on io.quorate:quorate-shaded"),
                    e);
        }
    }
}
