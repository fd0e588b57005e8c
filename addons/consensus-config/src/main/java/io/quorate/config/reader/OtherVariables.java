package io.quorate.config.reader;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * Classifies environment variables and system properties that start with Quorate's name but name no setting: other
 * programs set some of them, and the rest are probably misspelled settings.
 */
public final class OtherVariables {

    private static final String PREFIX = "QUORATE_";

    /** Quorate does not read this variable, but a script may keep the value of {@code --config} in it. */
    public static final String CONFIG = "QUORATE_CONFIG";

    /** The variables of the {@code quorate} command itself, and of scripts that start it. */
    private static final Set<String> OF_THE_COMMAND = Set.of(
            "QUORATE_PLUGINS",
            "QUORATE_NO_BUILD",
            "QUORATE_LIB",
            "QUORATE_CLASSES",
            "QUORATE_JAVA_OPTS",
            CONFIG,
            "QUORATE_HOME",
            "QUORATE_ENDPOINTS",
            "QUORATE_DIR",
            "QUORATE_NAMESPACE",
            "QUORATE_TOKEN",
            "QUORATE_TOKEN_FILE");

    /**
     * The variables that Kubernetes sets for a Service, or Docker for a container link, if the name of the Service or
     * link begins with "quorate".
     */
    private static final Pattern OF_A_SERVICE =
            Pattern.compile("QUORATE_(\\w+_)?(SERVICE_HOST|SERVICE_PORT(_\\w+)?|ENV_\\w+"
                    + "|PORT_\\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)");

    /**
     * The value that Kubernetes or Docker gives a variable ending in {@code _PORT} or {@code _NAME}: the address of a
     * Service, or the name of a container link.
     */
    private static final Pattern ADDRESS = Pattern.compile("(tcp|udp|sctp)://.*|/\\S+/\\S+");

    /** The variables that container images commonly set as metadata, such as their version. */
    private static final Pattern OF_AN_IMAGE =
            Pattern.compile("QUORATE_(VERSION|REVISION|RELEASE|COMMIT|SHA\\d*|CHECKSUM|URL|UID|GID" + "|USER|GROUP)");

    /** The properties of the command's launcher and of the simulations, without their prefix. */
    private static final Pattern OWN_PROPERTY = Pattern.compile("serving\\..+|seed|.+\\.(seeds|worlds)");

    private OtherVariables() {}

    /**
     * Whether a system property that is no setting is probably a misspelled one. Builds and tools have many, so it must
     * resemble a key, or begin with the name of a table.
     *
     * @param key its name without the prefix
     */
    static boolean isMistakenProperty(String key, Set<String> known) {
        String table = key.substring(0, key.indexOf('.') + 1);
        return isMistake(Schema.environmentName(key), "")
                && !OWN_PROPERTY.matcher(key).matches()
                && (Similar.among(known, key).isPresent()
                        || (!table.isEmpty() && known.stream().anyMatch(each -> each.startsWith(table))));
    }

    /** Whether a variable that is no setting is probably a misspelled one. */
    public static boolean isMistake(String name, String value) {
        return name.startsWith(PREFIX)
                && !OF_THE_COMMAND.contains(name)
                && !OF_A_SERVICE.matcher(name).matches()
                && !OF_AN_IMAGE.matcher(name).matches()
                && !(name.matches("\\w+_(PORT|NAME)") && ADDRESS.matcher(value).matches());
    }
}
