package io.quorate.runtime.history;

import io.quorate.api.EngineProvider;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.support.QuorumRule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The values of an engine's {@linkplain EngineProvider#groupSettings group settings}, such as its quorums. Until the
 * first change of the members, an engine takes them from its caller at each start. Internal.
 */
public record GroupSettings(String text) {

    /** The settings of an engine that has none, or of a node that runs no engine. */
    public static final GroupSettings NONE = new GroupSettings("");

    private static final Pattern QUORUM = Pattern.compile("(?:^|, )quorum = (\\S+)(?:, |$)");

    public static GroupSettings of(EngineProvider engine, Settings settings) {
        return new GroupSettings(engine.groupSettings().stream()
                .sorted()
                .map(key -> key + " = " + settings.text(key).replaceAll("\\s", ""))
                .collect(Collectors.joining(", ")));
    }

    /** The voter that needs no other to elect and decide: the only one, or a heavy one. */
    public Optional<NodeId> soleDecider(List<NodeId> voters) {
        Matcher quorum = QUORUM.matcher(text);
        QuorumRule rule = QuorumRule.orMajority(quorum.find() ? quorum.group(1) : QuorumRule.MAJORITY, voters);
        return voters.stream()
                .filter(voter -> rule.canElect(Set.of(voter)) && rule.canDecide(Set.of(voter)))
                .findFirst();
    }

    boolean contradict(GroupSettings other) {
        return !equals(NONE) && !other.equals(NONE) && !equals(other);
    }

    @Override
    public String toString() {
        return "'" + text + "'";
    }
}
