package io.quorate.server.config;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.config.reader.References;
import io.quorate.server.dialect.Numbers;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A parsed config: the values of all settings, the members, and the mistakes found.
 *
 * @param values every setting with its value
 * @param origins the source of each value that is not a default
 * @param members the members, as they were given
 * @param mistakes the mistakes, each of which keeps a node from starting
 * @param warnings settings that work, but that a careful operator would change
 * @param numbers how the file numbers the members
 * @param references the values that name environment variables
 */
public record Config(
        Map<String, String> values,
        Map<String, String> origins,
        List<MemberConfig> members,
        List<Mistake> mistakes,
        List<String> warnings,
        Numbers numbers,
        References references) {

    public Config {
        values = new TreeMap<>(values);
        origins = Map.copyOf(origins);
        members = List.copyOf(members);
        mistakes = List.copyOf(mistakes);
        warnings = warnings.stream().distinct().toList();
    }

    /**
     * A member as the config describes it.
     *
     * @param id its node ID
     * @param address its address for other nodes
     * @param clientAddress its address for clients; empty if not given
     * @param furtherAddresses its addresses for clients over additional protocols, by protocol
     * @param httpAddress the address of its pages over HTTP; empty if not given
     * @param zone its zone; empty if not given
     * @param votes whether it votes
     * @param origin its location in the config file
     */
    public record MemberConfig(
            NodeId id,
            String address,
            String clientAddress,
            Map<String, String> furtherAddresses,
            String httpAddress,
            String zone,
            boolean votes,
            String origin) {

        public MemberConfig {
            furtherAddresses = Map.copyOf(furtherAddresses);
        }

        /** The member's address for clients over a protocol; empty if not given. */
        public String clientAddress(String protocol) {
            return protocol.equals(ClientProtocols.MAIN) ? clientAddress : furtherAddresses.getOrDefault(protocol, "");
        }

        /** The member as the consensus API represents it. */
        Member member() {
            Member.Role role = votes ? Member.Role.VOTER : Member.Role.LEARNER;
            return new Member(id, address, clientAddress, role);
        }
    }

    String text(String key) {
        return values.getOrDefault(key, "");
    }

    boolean isStandalone() {
        return text(ConfigSchema.MODE).equals(DeploymentMode.STANDALONE.word());
    }

    /** The source of the value of {@code key}. */
    String origin(String key) {
        return origins.getOrDefault(key, "default");
    }
}
