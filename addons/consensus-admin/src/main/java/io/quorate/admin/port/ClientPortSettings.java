package io.quorate.admin.port;

import io.quorate.api.HostPort;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.runtime.replica.AdminPortProvider;
import java.util.List;
import java.util.stream.Stream;

/** The settings of a client port. */
final class ClientPortSettings {

    private static final String ADVERTISE = "advertise";
    private static final String CONNECTIONS_MAX = "connections_max";
    private static final String FEEDS_MAX = "feeds_max";
    private static final String BUFFERED_BYTES_MAX = "buffered_bytes_max";

    private static final int ADDRESS_LENGTH_MAX = 300;
    private static final long BUFFERED_BYTES_USUAL_MAX = 64 << 20;

    /** What a request may have beside its command. */
    private static final int REQUEST_OVERHEAD_BYTES = 64 << 10;

    static final List<Setting> ALL = Stream.concat(
                    PortSettings.SHARED.stream(),
                    Stream.of(
                            Setting.bool(
                                    PortSettings.INSECURE,
                                    false,
                                    "Allows listening beyond this machine without TLS, or without users."),
                            Setting.text(
                                    ADVERTISE,
                                    "",
                                    "The address at which clients reach the port, as host:port; if empty, the one at which it listens, with the host of the member's address in place of 0.0.0.0."),
                            Setting.number(
                                    CONNECTIONS_MAX, 1_000, 1, 100_000, "The most connections whose calls are served."),
                            Setting.number(FEEDS_MAX, 256, 0, 10_000, "The most feeds that clients follow at a time."),
                            Setting.size(
                                    BUFFERED_BYTES_MAX,
                                    0,
                                    0,
                                    2L << 30,
                                    "The requests and replies in memory above which calls are refused; if 0, an eighth of the heap, and at most 64MiB. At twice as much, connections are closed. A result may have half as much.")))
            .toList();

    private final PortSettings port;
    private final Settings values;

    ClientPortSettings(AdminPortProvider.Plan plan) {
        this.port = new PortSettings(AdminPortProvider.CLIENT, plan);
        this.values = plan.settings();
    }

    PortSettings port() {
        return port;
    }

    /** Contradictions, and access that is more open than it looks. */
    List<SettingProblem> problems() {
        List<SettingProblem> problems = port.problems("submit commands");
        String given = values.text(ADVERTISE);
        if (!given.isEmpty()
                && (given.length() > ADDRESS_LENGTH_MAX
                        || HostPort.findLenient(given)
                                .filter(at -> at.port() > 0)
                                .isEmpty())) {
            problems.add(new SettingProblem(ADVERTISE, "must be host:port, such as host1:7300, not '" + given + "'"));
        }
        if (bufferedBytesMax() < 2L * port.plan().commandBytesMax()) {
            problems.add(new SettingProblem(
                    BUFFERED_BYTES_MAX,
                    "must be at least twice the size limit of a command, which is "
                            + port.plan().commandBytesMax()
                            + " bytes"));
        }
        return problems;
    }

    /** The address for clients, whose host may be a wildcard. */
    String advertised() {
        return port.isGiven(ADVERTISE) ? values.text(ADVERTISE) : port.address().toString();
    }

    int connectionsMax() {
        return (int) values.number(CONNECTIONS_MAX);
    }

    int feedsMax() {
        return (int) values.number(FEEDS_MAX);
    }

    long bufferedBytesMax() {
        long given = values.size(BUFFERED_BYTES_MAX);
        long usual = Math.min(BUFFERED_BYTES_USUAL_MAX, Runtime.getRuntime().maxMemory() / 8);
        return given > 0 ? given : Math.max(usual, 2L * port.plan().commandBytesMax());
    }

    int requestBytesMax() {
        return port.plan().commandBytesMax() + REQUEST_OVERHEAD_BYTES;
    }

    int resultBytesMax() {
        return (int) (bufferedBytesMax() / 2);
    }
}
